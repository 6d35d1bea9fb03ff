/** Runs the programs in docs/examples as a reader of the manual would, against a cluster of one node. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { startCluster } from '../../tools/testing/index.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'

const cluster = await startCluster({ users: ['alice'] })
t.teardown(() => cluster.close())
const { alice } = cluster.users

interface Example {
  readonly process: ChildProcess
  readonly said: () => string
  /** Resolves when the process has printed `text`. */
  says(text: string): Promise<void>
  readonly exitCode: Promise<number | null>
}

function run(example: string, words: readonly string[], env: Record<string, string>): Example {
  const file = fileURLToPath(repositoryFile(`docs/examples/${example}`))
  const child = spawn(process.execPath, [file, ...words], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { PATH: process.env.PATH, INVITE: cluster.invite, NYM_API: cluster.mixnet.apiUrl, ...env },
  })
  t.teardown(() => child.kill('SIGKILL'))
  let said = ''
  const heard = new Set<() => void>()
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      said += text
      for (const hear of heard) hear()
    })
  }
  const exitCode = once(child, 'close').then(([code]) => code)
  return {
    process: child,
    said: () => said,
    exitCode,
    says: (text) =>
      new Promise((resolve, reject) => {
        const hear = () => said.includes(text) && resolve()
        heard.add(hear)
        hear()
        exitCode.then(() => reject(new Error(`It ended without '${text}': ${said}`)))
      }),
  }
}

t.test('names.mjs claims a name and looks up others', async (t) => {
  const example = run('names.mjs', ['carol', 'alice', 'nobody'], {})
  t.equal(await example.exitCode, 0, example.said())
  t.match(
    example.said(),
    /^carol is ours: (\d{5} ?){6}\nalice is held (\d{5} ?){6}\nnobody is absent/,
  )
  const taken = run('names.mjs', ['alice'], {})
  t.equal(await taken.exitCode, 1)
  t.match(taken.said(), /^taken: /)
})

t.test('bot.mjs answers each message once, also after a restart', async (t) => {
  const env = { BOT_HOME: `${t.testdir()}/home`, PASSPHRASE: 'horse' }
  const answers = alice.messages()
  for (const text of ['one', 'two']) {
    const bot = run('bot.mjs', ['echo'], env)
    await bot.says('echo is online')
    matches(t, await alice.send('echo', text), { state: 'stored' })
    matches(t, (await answers.next()).value, { sender: 'echo', text: `You said: ${text}` })
    await bot.says('answered alice: ')
    bot.process.kill('SIGINT')
    t.equal(await bot.exitCode, 0, bot.said())
    t.equal(bot.said().match(/answered/g)?.length, 1)
  }
})

t.test('door.mjs admits a pass holder once a day, also after a restart', async (t) => {
  const service = await alice.passes.create('Wifi', { days: 2, ageDays: 0 })
  const pass = await alice.passes.draw(service)
  const file = join(t.testdir(), 'wifi.json')
  writeFileSync(file, service)
  const open = async () => {
    const door = run('door.mjs', [file, '0'], {})
    await door.says('http://127.0.0.1:')
    const [url = ''] = /http:\S+/.exec(door.said()) ?? []
    const show = async (request: RequestInit) => {
      const response = await fetch(url, request)
      return { status: response.status, text: await response.text() }
    }
    return { door, show }
  }
  const form = { method: 'POST', body: new URLSearchParams({ pass }) }
  const header = { method: 'POST', headers: { 'x-pass': pass } }

  const { door, show } = await open()
  matches(t, await show({}), { status: 200, text: /Show your pass/ })
  matches(t, await show({ method: 'POST' }), { status: 403, text: /begins with 'rookery-pass:'/ })
  const both = await Promise.all([show(form), show(header)])
  t.strictSame(both.map(({ status }) => status).sort(), [200, 403], 'one of two at the same moment')
  door.process.kill('SIGTERM')
  await door.exitCode
  const again = await open()
  matches(t, await again.show(form), { status: 403, text: /came in with this pass already/ })
  again.door.process.kill('SIGTERM')
})
