/** Tests `rookery serve` end to end, with a local mixnet, a real node and JSON-RPC clients. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import t from 'tap'
import { nymchatRequests } from '../../client/rpc/nymchat/requests.js'
import { requests } from '../../client/rpc/server/methods.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { homesOnNetwork, keepOnline, registered, textsOf } from './homes-on-network.js'
import { start } from './rookery.js'
import { expectAnswer, expectNotification } from './serve-schema.js'

const manual = readFileSync(repositoryFile('docs/serve.md'), 'utf8')
const hasPython = spawnSync('python3', ['--version']).status === 0

interface Heard {
  readonly id?: unknown
  readonly method?: string
  readonly params?: Readonly<Record<string, unknown>>
  readonly result?: Readonly<Record<string, unknown>>
  readonly error?: { readonly code: number; readonly data?: unknown }
}

/** Connects a JSON-RPC client to a socket. */
async function program(path: string) {
  const socket = connect(path)
  await once(socket, 'connect')
  const heard: Heard[] = []
  const lines = createInterface({ input: socket })
  lines.on('line', (line) => {
    const one: Heard = JSON.parse(line)
    if (one.method !== undefined) expectNotification(one.method, one.params)
    heard.push(one)
  })
  const hears = async (isMeant: (one: Heard) => boolean): Promise<Heard> => {
    for (;;) {
      const found = heard.find(isMeant)
      if (found !== undefined) return found
      await once(lines, 'line')
    }
  }
  let id = 0
  return {
    hears,
    async ask(method: string, params?: object): Promise<Heard> {
      id += 1
      const asked = id
      socket.write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`)
      const answer = await hears((one) => one.id === asked)
      if (answer.error === undefined) expectAnswer(method, answer.result)
      return answer
    },
    end: () => socket.end(),
  }
}

t.test('the manual lists every method', (t) => {
  for (const name of Object.keys({ ...requests, ...nymchatRequests })) {
    t.ok(manual.includes(`| \`${name}\` |`), name)
  }
  t.end()
})

t.test('programs send requests and receive notifications', async (t) => {
  const homes = await homesOnNetwork(t)
  const { folder, env } = homes
  const bob = await registered(t, homes, 'bob')
  await keepOnline(t, homes, 'bob')
  const ann = await homes.join('ann')
  const home = join(folder, 'ann')
  const other = join(folder, 'other-socket')
  const serving = start(['serve', '--home', home, '--socket', other, '--json', '--verbose'], env)
  const ready = await serving.prints()
  matches(t, JSON.parse(ready), { event: 'ready', socket: other })

  await t.test('registers a name and sends a message', async (t) => {
    const { ask, hears, end } = await program(join(home, 'socket'))
    matches(t, await ask('conversations'), { error: { code: -32000, data: { code: 'no-name' } } })
    const registered = await ask('register', { name: 'Ann', progress: true })
    matches(t, registered, { result: { name: 'ann', changed: true } })
    await hears(({ method, params }) => method === 'progress' && params?.doing === 'Registering')
    matches(t, await ask('whoami'), { result: { name: 'ann', names: [{ status: 'held' }] } })
    matches(t, await ask('lookup', { name: 'bob' }), { result: { status: 'held', verified: true } })
    matches(t, await ask('lookup', { nam: 'bob' }), {
      error: { code: -32602, message: /Unknown parameter 'nam'/, data: { code: 'usage' } },
    })
    matches(t, await ask('send', { to: 'nobody', text: 'x' }), {
      error: { code: -32000, data: { code: 'unknown-name' } },
    })
    const words = ['How', 'are', 'you?', 'hello']
    const sent = await Promise.all(words.map((text) => ask('send', { to: 'bob', text })))
    for (const one of sent) matches(t, one, { result: { state: 'stored', conversation: '@bob' } })
    const { result } = await ask('history', { conversation: '@bob', limit: 1 })
    matches(t, result, { messages: [{ text: 'hello', direction: 'out' }] })
    matches(t, await ask('contacts.check', { name: 'bob' }), {
      result: { safetyNumber: /^\d{5} / },
    })
    const made = await ask('groups.create', { title: 'Friends', members: ['bob'] })
    const group = made.result?.key
    matches(t, await ask('groups.send', { group, text: 'all' }), { result: { state: 'stored' } })
    matches(t, await ask('groups.rename', { group, title: 'Pals' }), { result: { title: 'Pals' } })
    matches(t, await ask('groups.list'), { result: { groups: [{ title: 'Pals' }] } })
    const path = join(folder, 'way.txt')
    writeFileSync(path, 'Over the bridge')
    const attached = await ask('groups.sendFile', { group, path, text: 'Here' })
    const file = { type: 'text/plain', name: 'way.txt', size: 15 }
    matches(t, attached, { result: { text: 'Here', file } })
    t.notOk(attached.result?.upload, 'a node has it')
    t.notMatch(JSON.stringify(attached), /"node"/, 'what opens it is not told')
    const saved = await ask('saveFile', { key: attached.result?.key, path: folder })
    t.strictSame(saved.result, { path: join(folder, 'way (2).txt') })
    t.equal(readFileSync(join(folder, 'way (2).txt'), 'utf8'), 'Over the bridge')
    matches(t, await ask('sendFile', { to: 'bob', path: join(folder, 'no.txt') }), { error: {} })
    end()
    t.strictSame(textsOf(await bob('inbox', 'ann', '--json')), words)
  })

  await t.test('each subscriber is notified once of an incoming message', async (t) => {
    matches(t, await bob('send', 'ann', 'before'), { exitCode: 0 })
    const [one, two] = [await program(other), await program(join(home, 'socket'))]
    const isText = (text: string) => (heard: Heard) => {
      return heard.method === 'message' && heard.params?.text === text
    }
    matches(t, await one.ask('subscribe'), { result: {} })
    matches(t, await one.hears(isText('before')), { params: { sender: 'bob' } })
    matches(t, await two.ask('subscribe'), { result: {} })
    matches(t, await bob('send', 'ann', 'now'), { exitCode: 0 })
    await Promise.all([one.hears(isText('now')), two.hears(isText('now'))])
    await one.ask('send', { to: 'bob', text: 'x', wait: 'written' })
    await two.hears(({ method, params }) => method === 'state-change' && params?.state === 'stored')
    one.end()
    two.end()
  })

  await t.test('with markRead off, the program decides when messages count as read', async (t) => {
    const { ask, hears, end } = await program(other)
    matches(t, await ask('subscribe', { markRead: false }), { result: {} })
    matches(t, await bob('send', 'ann', 'look'), { exitCode: 0 })
    const { params } = await hears(({ params }) => params?.text === 'look')
    const isNew = async () => {
      const { result } = await ask('newMessages', { conversation: '@bob' })
      return JSON.stringify(result).includes('"look"')
    }
    t.ok(await isNew())
    matches(t, await ask('markRead', { keys: [params?.key] }), { result: {} })
    t.notOk(await isNew())
    end()
  })

  await t.test(
    "the manual's Python example works",
    { skip: !hasPython && 'no python3' },
    async (t) => {
      const example = /```python\n([\s\S]*?)```/.exec(manual)?.[1] ?? ''
      const python = spawn('python3', ['-c', example, other], {
        stdio: ['ignore', 'ignore', 'pipe'],
      })
      const watching = start(['inbox', '--watch', '--json', '--home', join(folder, 'bob')], env)
      await watching.says('Online.')
      matches(t, await bob('send', 'ann', 'is it you?'), { exitCode: 0 })
      matches(t, JSON.parse(await watching.prints('You said: is it you?')), { sender: 'ann' })
      watching.process.kill('SIGINT')
      await watching.ended
      python.kill()
      await once(python, 'close')
    },
  )

  await t.test('commands and serve --stdio go through the running server', async (t) => {
    matches(t, await ann('whoami'), { exitCode: 0, stdout: /ann: held/ })
    const second = await ann('serve', '--json')
    matches(t, second, { exitCode: 1, stderr: /rookery serve .* already serves this home at/ })
    const line = '{"jsonrpc":"2.0","id":1,"method":"groups.list"}\n'
    const relayed = await start(['serve', '--stdio', '--home', home], env, line).ended
    matches(t, relayed, { exitCode: 0, stdout: /^{[^\n]*"ready"[^\n]*}\n{[^\n]*"title":"Pals"/ })
  })

  serving.process.kill('SIGTERM')
  matches(t, await serving.ended, { exitCode: 0 })
  t.notOk(existsSync(other))

  await t.test('serve --stdio answers all requests before it exits', async (t) => {
    const lines = ['whoami', 'groups.list'].map((method, id) =>
      JSON.stringify({ jsonrpc: '2.0', id, method }),
    )
    const alone = await start(['serve', '--stdio', '--home', home], env, lines.join('\n')).ended
    matches(t, alone, { exitCode: 0, stdout: /"ready"[\s\S]*"name":"ann"[\s\S]*"title":"Pals"/ })
  })
})
