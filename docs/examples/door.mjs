// A web server that lets each member of a community in once a day, and learns no names.
// rookery pass create Wifi > wifi.json
// node door.mjs wifi.json 8080
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { PassError, verifyPass } from 'rookery'

const [file = 'service.json', port = '8080'] = process.argv.slice(2)
const service = readFileSync(file, 'utf8')
const spentFile = `${file}.spent`
const spent = new Set(existsSync(spentFile) ? readFileSync(spentFile, 'utf8').split('\n') : [])

/** Admits the holder of a pass, unless the pass has been used before. @throws PassError */
async function letIn(pass) {
  const id = await verifyPass(service, pass)
  if (spent.has(id)) return 'Somebody came in with this pass already.'
  // Save the id first, so that the pass cannot be used again after a restart.
  appendFileSync(spentFile, `\n${id}`, { flush: true })
  spent.add(id)
}

/** Reads the pass from a submitted form, or from the `x-pass` header that a program sends. */
async function passOf(request) {
  let form = ''
  for await (const part of request.setEncoding('utf8')) if (form.length < 10_000) form += part
  return request.headers['x-pass'] ?? new URLSearchParams(form).get('pass') ?? ''
}

const page = (text) => `<!doctype html><meta charset="utf-8"><title>Door</title><p>${text}</p>
<form method="post"><input name="pass" aria-label="Pass" placeholder="rookery-pass:…"><button>Come in</button></form>`

const server = createServer(async (request, response) => {
  const answer = (status, text) =>
    response.writeHead(status, { 'content-type': 'text/html' }).end(page(text))
  try {
    if (request.method !== 'POST') return answer(200, 'Show your pass of today.')
    const fault = await letIn(await passOf(request))
    // A real service grants access here, for example by showing the Wi-Fi password or setting a cookie.
    answer(fault ? 403 : 200, fault ?? 'Welcome!')
  } catch (error) {
    if (error instanceof PassError) return answer(403, error.message)
    console.error(error)
    answer(500, 'The door is stuck. Try again later.')
  }
})
server.listen(Number(port), '127.0.0.1', () =>
  console.log(`The door is at http://127.0.0.1:${server.address().port}`),
)
