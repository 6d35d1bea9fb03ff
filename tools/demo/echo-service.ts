/** `echo-service API GATEWAY`: answers each message with its text and the gateway, and knows nothing of Rookery. It prints its address. */
import { connectToLocalMixnet } from './plain-sdk.js'

const [apiUrl = '', gateway] = process.argv.slice(2)
const client = await connectToLocalMixnet(
  apiUrl,
  (bytes, senderTag) => {
    const echo = `${Buffer.from(bytes)} (echoed at ${gateway})`
    if (senderTag !== undefined) void client.send_reply(Buffer.from(echo), senderTag)
  },
  gateway,
)
process.stdout.write(`${client.selfAddress()}\n`)
