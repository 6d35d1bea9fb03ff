/** Tests what nodes see of a user who runs one command at a time. A message must not be sent right after a login. */
import t from 'tap'
import type { RequestBody } from '../../proto/requests/requests.js'
import { type Commands, commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

const logins = (asked: readonly RequestBody[]) => asked.filter(({ kind }) => kind === 'login')
const asksFor = (asked: readonly RequestBody[], name: string) =>
  asked.some((one) => one.kind === 'lookup' && [one.name, ...(one.more ?? [])].includes(name))

/** Returns a function that runs a command, expects it to succeed, and returns the requests that it sent to nodes. */
function askedBy({ run }: Commands) {
  return async (...words: readonly string[]): Promise<readonly RequestBody[]> => {
    const { exitCode, stderr, asked } = await run(...words)
    if (exitCode !== 0) throw new Error(`rookery ${words.join(' ')}: ${exitCode} ${stderr}`)
    return asked
  }
}

t.test(
  "a command that only sends neither logs in nor looks up the sender's own name",
  async (t) => {
    const place = await fourMembers(t)
    const ann = askedBy(commandsOf(t, place, 'ann'))
    const ben = askedBy(commandsOf(t, place, 'ben'))
    t.ok(logins(await ann('register', 'ann')).length > 0)
    await ben('register', 'ben')
    await ann('send', 'ben', 'hello')
    t.ok(logins(await ben('inbox')).length > 0, 'who reads does')
    for (const text of ['how are you?', 'are you there?']) {
      const asked = await ann('send', 'ben', text)
      t.ok(asked.some((one) => one.kind === 'send' && one.recipient === 'ben'))
      t.strictSame(logins(asked), [])
      t.notOk(asksFor(asked, 'ann'))
    }
    await ann('group', 'create', 'Walks', 'ben')
    const toGroup = await ann('send', '--group', 'Walks', 'to the lake?')
    t.ok(logins(toGroup).length > 0, 'who is in a group is known to its members only')
  },
)
