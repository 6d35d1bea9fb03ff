/** Child processes end with their parent, however the parent ends. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import t, { type Test } from 'tap'
import { startProgramUntilReady } from '../../tools/cluster/child-program.js'
import { repositoryFile } from '../support/vectors.js'

function temporaryFolder(t: Test): string {
  const folder = mkdtempSync(join(tmpdir(), 'rookery-children-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}

/** Whether a process is running. A zombie, which has exited but has not been reaped, does not count. */
function runs(pid: number): boolean {
  try {
    const state = execFileSync('ps', ['-o', 'stat=', '-p', `${pid}`], { encoding: 'utf8' })
    return !state.trim().startsWith('Z')
  } catch {
    return false
  }
}

function childrenOf(pid: number | undefined): number[] {
  const { stdout } = spawnSync('pgrep', ['-P', `${pid}`], { encoding: 'utf8' })
  return stdout.split('\n').filter(Boolean).map(Number)
}

async function untilGone(pids: readonly number[]): Promise<void> {
  while (pids.some(runs)) await pause(50)
}

t.test('the children of a killed parent shut down cleanly', async (t) => {
  const folder = temporaryFolder(t)
  const program = fileURLToPath(repositoryFile('dist/test/end-to-end/parent-process.js'))
  const preload = new URL('record-exit.js', import.meta.url)
  const parent = spawn(process.execPath, [program, folder], {
    env: { ...process.env, NODE_OPTIONS: `--import=${preload}`, EXIT_FOLDER: folder },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [line] = (await once(parent.stdout, 'data')) as [Buffer]
  const pids = JSON.parse(line.toString()) as number[]
  t.strictSame(pids.map(runs), [true, true])
  parent.kill('SIGKILL')
  await untilGone(pids)
  t.equal(readFileSync(join(folder, `exit-${pids[0]}`), 'utf8'), '0', 'the mixnet ended by itself')
})

/**
 * A package whose script works like this project's scripts: npm starts a shell, which runs a runner that watches npm,
 * and the runner hands over to the program. The program prints the process ids, and writes a file when it shuts down
 * cleanly.
 */
const likeOurs = {
  'package.json': JSON.stringify({ scripts: { start: 'node runner.mjs' } }),
  'runner.mjs': `import { become } from ${JSON.stringify(repositoryFile('tools/current-node.mjs').href)}
import { watchNpm } from ${JSON.stringify(repositoryFile('tools/npm-parent.mjs').href)}
become(process.execPath, ['program.mjs'], {}, watchNpm())`,
  'program.mjs': `import { writeFileSync } from 'node:fs'
process.on('SIGTERM', () => {
  writeFileSync('in-order', '')
  process.exit()
})
console.log(JSON.stringify({ program: process.pid, runner: process.ppid }))
setInterval(() => {}, 60_000)`,
}

t.test(
  'a program run by npm ends with npm or with the runner, whichever signal ends them',
  async (t) => {
    const ends = [
      ['npm', 'SIGTERM'],
      ['npm', 'SIGKILL'],
      ['npm', 'SIGHUP'],
      ['runner', 'SIGTERM'],
      ['runner', 'SIGKILL'],
    ] as const
    const tryOne = async ([who, signal]: (typeof ends)[number]) => {
      const folder = temporaryFolder(t)
      for (const [file, content] of Object.entries(likeOurs)) {
        writeFileSync(join(folder, file), content)
      }
      const npm = spawn('npm', ['start', '--silent'], {
        cwd: folder,
        // Ignore stderr, where npm's shell reports each killed process.
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      const [line] = (await once(npm.stdout, 'data')) as [Buffer]
      const { program, runner } = JSON.parse(line.toString()) as Record<string, number>
      t.teardown(() => runs(program ?? 0) && process.kill(program ?? 0, 'SIGKILL'))
      process.kill((who === 'npm' ? npm.pid : runner) ?? 0, signal)
      await untilGone([npm.pid ?? 0, runner ?? 0, program ?? 0])
      t.ok(existsSync(join(folder, 'in-order')), `${who} ${signal}`)
    }
    await Promise.all(ends.map(tryOne))
  },
)

t.test('a start can be aborted, and a failed start reports its reason', async (t) => {
  const folder = temporaryFolder(t)
  const start = (args: readonly string[], signal?: AbortSignal) =>
    startProgramUntilReady({
      program: 'rookery-cluster',
      args,
      logFile: join(folder, 'log'),
      ...(signal && { signal }),
    })
  const interrupted = new AbortController()
  const starting = start(['mixnet', '--json', '--api-port', '0'], interrupted.signal)
  interrupted.abort(new Error('enough'))
  await t.rejects(starting, { message: 'enough' })
  await t.rejects(start(['mixnet'], interrupted.signal), { message: 'enough' })
  await t.rejects(
    start(['mixnet', '--loss', '2']),
    /ended \(2\) before it was ready.\n.*--loss must/s,
  )
})

t.test(
  'a second Ctrl-C ends `npm start` immediately, even if a component does not stop',
  async (t) => {
    const folder = temporaryFolder(t)
    const program = fileURLToPath(repositoryFile('dist/tools/start/main.js'))
    const main = spawn(process.execPath, [program, '--data', folder, '--mean-delay-ms', '0'], {
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    let said = ''
    main.stderr.on('data', (chunk: Buffer) => {
      said += chunk
    })
    while (!said.includes('Press Ctrl-C to stop')) await once(main.stderr, 'data')
    const pids = childrenOf(main.pid)
    t.equal(pids.length, 5, 'the mixnet and four nodes')
    for (const pid of pids) process.kill(pid, 'SIGSTOP')
    const ended = once(main, 'exit')
    // The first Ctrl-C arrives twice: once from the terminal and once from npm.
    main.kill('SIGINT')
    main.kill('SIGINT')
    while (!said.includes('Stopping')) await once(main.stderr, 'data')
    await pause(700)
    t.equal(main.exitCode, null, 'which is one')
    main.kill('SIGINT')
    t.strictSame(await ended, [130, null])
    await untilGone(pids)
  },
)

t.test('an interrupted benchmark leaves nothing behind', async (t) => {
  const folder = temporaryFolder(t)
  const program = fileURLToPath(repositoryFile('dist/tools/bench/main.js'))
  const bench = spawn(process.execPath, [program, 'carrier'], {
    stdio: 'ignore',
    env: { ...process.env, TMPDIR: folder },
  })
  while (childrenOf(bench.pid).length === 0) await pause(50)
  const pids = childrenOf(bench.pid)
  t.equal(readdirSync(folder).length, 1)
  bench.kill('SIGHUP')
  t.strictSame(await once(bench, 'exit'), [130, null])
  t.strictSame(readdirSync(folder), [])
  await untilGone(pids)
})
