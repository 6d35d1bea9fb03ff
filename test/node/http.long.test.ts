/** Tests a node's HTTP API: its responses, its access control, and the data that it must not reveal. */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { request as askPlainly } from 'node:http'
import { request } from 'node:https'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import t from 'tap'
import { WebSocket } from 'ws'
import { parseHttpOptions } from '../../node/cli/http-options.js'
import { parseCliOptions } from '../../node/cli/options.js'
import type { HttpConfig } from '../../node/http/config.js'
import { createLoggers } from '../../node/loggers.js'
import { certificate, certificateKey } from '../localnet/localhost-certificate.js'
import { matches } from '../support/matches.js'
import { temporaryDirectory } from './support/directory.js'
import { Caller, expectKind, newOwner, startTestNode, testClock } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'

const loopback: HttpConfig = { host: '127.0.0.1', port: 0, lookups: false }

async function answerOf(url: string, headers: Readonly<Record<string, string>> = {}) {
  const response = await fetch(url, { headers })
  const text = await response.text()
  return { status: response.status, text, headers: response.headers }
}

/** Returns the paths without parameters from the OpenAPI document. */
async function pathsOf(base: string): Promise<string[]> {
  const { text } = await answerOf(`${base}api/openapi.json`)
  const { paths } = JSON.parse(text)
  return Object.keys(paths).filter((path) => !path.includes('{'))
}

t.test('serves every path in the OpenAPI document', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, http: loopback })
  const base = node.http ?? ''
  const owner = newOwner()
  expectKind(await new Caller(node, clock).claim('zoe', owner), 'register')
  const paths = await pathsOf(base)
  t.ok(paths.length > 12)
  for (const path of paths) {
    const { status, text, headers } = await answerOf(new URL(path, base).href)
    t.equal(status, 200, path)
    t.match(headers.get('content-security-policy'), /default-src 'none'/)
    if (path !== '/metrics') t.type(JSON.parse(text), 'object')
  }
  const get = async (path: string) => JSON.parse((await answerOf(base + path)).text)
  matches(t, await get('api/status'), {
    summary: 'The node is running.',
    healthy: true,
    role: 'alone',
  })
  matches(t, await get('api/counts'), { names: 1, certificates: 1 })
  matches(t, await get('api/keys'), { members: [{ nodeKey: /^[0-9a-f]{64}$/ }] })
  t.match((await answerOf(`${base}metrics`)).text, /^rookery_names 1$/m)
  matches(t, await answerOf(`${base}api/names/zoe`), { status: 404 }, 'names are not looked up')
  matches(t, await answerOf(`${base}api/`), { status: 200, text: /swagger-ui-bundle/ })
  matches(t, await answerOf(`${base}elsewhere`), { status: 404, text: /Not found\. See \/api\// })
})

t.test('serves name lookups if the operator enables them', async (t) => {
  const clock = testClock()
  const node = await startTestNode(t, { clock, http: { ...loopback, lookups: true } })
  expectKind(await new Caller(node, clock).claim('zoe', newOwner()), 'register')
  const table: readonly [string, number, object][] = [
    ['zoe', 200, { name: 'zoe', status: 'found', sequence: 0, ownerKey: String }],
    ['%40Zoe', 200, { name: 'zoe', status: 'found' }],
    ['nobody', 200, { name: 'nobody', status: 'absent' }],
    ['%20', 400, { error: /is not a valid name/ }],
    ['a..b', 400, { error: /is not a valid name/ }],
  ]
  for (const [typed, status, answer] of table) {
    const answered = await answerOf(`${node.http}api/names/${typed}`)
    t.equal(answered.status, status, typed)
    matches(t, JSON.parse(answered.text), answer)
  }
})

t.test('reveals neither who sent requests nor what they asked for', async (t) => {
  const clock = testClock()
  const log: string[] = []
  const loggers = createLoggers('debug', { write: (line) => log.push(line) })
  const node = await startTestNode(t, { clock, loggers, http: loopback })
  const base = node.http ?? ''
  const owner = newOwner()
  const caller = new Caller(node, clock)
  expectKind(await caller.claim('zoe', owner), 'register')
  expectKind(await caller.session('login', 'zoe', owner), 'login')
  await caller.ask({ kind: 'lookup', name: 'somebody-sought' })
  const envelope = randomBytes(1_400)
  const sent = { recipient: 'zoe', messageId: randomBytes(16), receiptHash: randomBytes(32) }
  expectKind(await caller.ask({ kind: 'send', envelope, ...sent }), 'send')
  const socket = new WebSocket(`${base.replace('http', 'ws')}api/live`)
  const [live] = await once(socket, 'message')
  socket.close()
  const paths = [...(await pathsOf(base)), '/api/openapi.json']
  const answers = await Promise.all(paths.map((path) => answerOf(new URL(path, base).href)))
  const told = [...answers.map(({ text }) => text), String(live), ...log].join('\n')
  t.ok(told.includes('"sessions":0'), 'not even that one of few is here')
  t.notOk(told.includes('"sessions":1'))
  const secrets = {
    'the sender tag': [caller.tag],
    'who was sought': ['somebody-sought'],
    'the envelope': [
      envelope.toString('hex').slice(0, 40),
      envelope.toString('base64').slice(0, 40),
    ],
    'the device': [Buffer.from(owner.publicKey).toString('hex')],
  }
  for (const [what, forms] of Object.entries(secrets)) {
    t.notOk(
      forms.some((form) => told.includes(form)),
      what,
    )
  }
})

t.test('restricts access by origin and token', async (t) => {
  const token = 'a token of some length'.replaceAll(' ', '-')
  const open = await startTestNode(t, { http: loopback })
  const guarded = await startTestNode(t, { http: { ...loopback, token } })
  const basic = (pair: string) => `Basic ${Buffer.from(pair).toString('base64')}`
  const table: readonly [string, string | undefined, Readonly<Record<string, string>>, number][] = [
    ['this machine', open.http, {}, 200],
    ['a page of its own', open.http, { origin: open.http?.slice(0, -1) ?? '' }, 200],
    ['a page of another web site', open.http, { origin: 'https://example.org' }, 403],
    ['no token', guarded.http, {}, 401],
    ['another token', guarded.http, { authorization: `Bearer ${token}.` }, 401],
    ['a token', guarded.http, { authorization: `Bearer ${token}` }, 200],
    ['a browser', guarded.http, { authorization: basic(`anybody:${token}`) }, 200],
    ['a browser with another one', guarded.http, { authorization: basic('anybody:secret') }, 401],
  ]
  for (const [who, base, headers, status] of table) {
    for (const path of ['', 'health', 'metrics', 'api/openapi.json']) {
      t.equal((await answerOf(`${base}${path}`, headers)).status, status, `${who}: /${path}`)
    }
  }
  matches(t, await fetch(`${open.http}health`, { method: 'POST' }), { status: 405 })
  const socket = new WebSocket(`${guarded.http?.replace('http', 'ws')}api/live`)
  const [error] = await once(socket, 'error')
  matches(t, error, { message: /401/ })
})

t.test('refuses a foreign Host header, against DNS rebinding', async (t) => {
  const node = await startTestNode(t, { http: loopback })
  const { port } = new URL(node.http ?? '')
  const asked = askPlainly({
    host: '127.0.0.1',
    port,
    path: '/api/status',
    headers: { host: 'evil.example' },
  })
  asked.end()
  const [response] = await once(asked, 'response')
  response.resume()
  t.equal(response.statusCode, 421)
})

t.test('serves TLS and requires a client certificate if configured', async (t) => {
  const tls = { cert: certificate, key: certificateKey, clientCa: certificate }
  const node = await startTestNode(t, { http: { ...loopback, tls } })
  const { port } = new URL(node.http ?? '')
  const ask = async (own: object) => {
    const asked = request({ host: 'localhost', port, path: '/ready', ca: certificate, ...own })
    asked.end()
    const [response] = await once(asked, 'response')
    response.resume()
    return response.statusCode
  }
  t.equal(await ask({ cert: certificate, key: certificateKey }), 200)
  await t.rejects(ask({}), 'whoever has none hears nothing')
})

t.test('a port in use stops the node from starting, before it connects', async (t) => {
  const one = await startTestNode(t, { http: loopback })
  const port = Number(new URL(one.http ?? '').port)
  await t.rejects(startTestNode(t, { http: { ...loopback, port } }), {
    name: 'HttpPortError',
    message: `Port ${port} is taken by another program. Choose another one with --http.`,
  })
})

t.test('parses and validates the HTTP options', async (t) => {
  const folder = temporaryDirectory(t)
  const file = (name: string, content: string) => {
    writeFileSync(join(folder, name), content)
    return join(folder, name)
  }
  const token = file('token', '\ufeff 0123456789abcdef \r\n')
  const short = file('short', 'secret\n')
  const pem = file('cert.pem', certificate)
  const good: readonly [object, Partial<HttpConfig> | undefined][] = [
    [{}, undefined],
    [{ http: '7480' }, { host: '127.0.0.1', port: 7_480 }],
    [{ http: ' localhost:7480 ' }, { host: 'localhost', port: 7_480 }],
    [{ http: '[::1]:7480' }, { host: '::1' }],
    [
      { http: '[::]:7480', 'http-token-file': token },
      { host: '::', token: '0123456789abcdef' },
    ],
  ]
  for (const [flags, choice] of good) {
    const chosen = parseHttpOptions(parseCliOptions({ ...flags }, {}))
    if (choice === undefined) t.equal(chosen, undefined)
    else matches(t, chosen, choice)
  }
  const bad: readonly [object, RegExp][] = [
    [{ http: 'here' }, /must be a port, or an address and a port: .* not "here"/],
    [{ http: '70000' }, /must be a port/],
    [
      { http: '0.0.0.0:7480' },
      /open to other machines and must be protected\. Add --http-token-file/,
    ],
    [{ 'http-token-file': token }, /needs --http/],
    [{ http: '0.0.0.0:7480', 'http-token-file': short }, /at least 16 characters/],
    [{ http: '7480', 'http-tls-cert': pem }, /both --http-tls-cert and --http-tls-key/],
    [{ http: '7480', 'http-tls-cert': token }, /is not a PEM file/],
    [{ http: '7480', 'http-tls-cert': pem, 'http-tls-key': pem }, /do not match/],
    [{ http: '7480', 'http-client-ca': join(folder, 'none') }, /none/],
  ]
  for (const [flags, message] of bad) {
    t.throws(() => parseHttpOptions(parseCliOptions({ ...flags }, {})), {
      name: 'UsageError',
      message,
    })
  }
})

t.test('any node reports the whole federation and contested names', async (t) => {
  const several = foundTestNodeCluster(t, 4)
  const running = await Promise.all(
    several.directories.map((directory, i) =>
      several.start(directory, i === 0 ? { http: loopback } : {}),
    ),
  )
  const get = async (path: string) =>
    JSON.parse((await answerOf(`${running[0]?.http}${path}`)).text)
  while ((await get('api/sync')).agreeing < 3) await setTimeout(20)
  while ((await get('api/status')).membersVoting < 4) await setTimeout(20)
  matches(t, await get('api/status'), {
    summary: 'The node is running and has the same names as 3 of 3 other members.',
    quorumCanVote: 'yes',
  })
  const { nodes } = await get('api/presence')
  t.equal(nodes.length, 4)
  t.strictSame(
    nodes.map(({ member }: { member: number }) => member),
    [0, 1, 2, 3],
  )
  // Splits the members two against two, so that neither side can decide.
  const keys = nodes.map(({ nodeKey }: { nodeKey: string }) => nodeKey)
  several.wire.partition(keys.slice(0, 2), keys.slice(2))
  for (const node of running.slice(0, 2)) {
    new Caller(node, Date.now).claim('wanted', newOwner()).catch(() => {})
  }
  const contests = async () => (await get('api/contests')).contests
  while ((await contests())[0]?.claims !== 2) await setTimeout(20)
  matches(t, await contests(), [{ name: 'wanted', claims: 2, round: Number, voters: Number }])
  several.wire.partition()
  while ((await contests()).length > 0) await setTimeout(20)
})
