/** Tests programs whose stdout is closed or full: commands exit, and nodes keep running. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { matches } from '../support/matches.js'
import { lacks } from '../support/systems.js'
import { repositoryFile } from '../support/vectors.js'
import { temporaryDirectory } from './support/directory.js'

const programs = {
  'rookery-node': fileURLToPath(repositoryFile('dist/node/main.js')),
  'rookery-cluster': fileURLToPath(repositoryFile('dist/tools/cluster/main.js')),
}
type Program = keyof typeof programs

/** A device on which every write fails with ENOSPC. */
const fullDisk = '/dev/full'

/** Starts a program whose stdout is a closed pipe or a full disk. */
function startUnheard(program: Program, args: readonly string[], stdout: 'closed' | 'full') {
  const file = stdout === 'full' ? openSync(fullDisk, 'w') : undefined
  const child = spawn(process.execPath, [programs[program], ...args], {
    stdio: ['ignore', file ?? 'pipe', 'pipe'],
  })
  if (file !== undefined) closeSync(file)
  child.stdout?.destroy()
  return child
}

t.test('a command exits silently on a closed pipe, and reports a full disk', async (t) => {
  const directory = temporaryDirectory(t)
  const data = join(directory, 'data')
  foundSingleMemberFederation({ dataDirectory: data, admissionBits: 0, quarantineMs: 0 })
  const commands: [Program, ...string[]][] = [
    ['rookery-node', 'status', '--data', data],
    ['rookery-node', 'manifest', '--data', data],
    ['rookery-node', 'start', '--help'],
    ['rookery-cluster', 'genesis', '--data', join(directory, 'fed'), '--nodes', '3', '--json'],
  ]
  for (const [program, ...args] of commands) {
    for (const stdout of ['closed', 'full'] as const) {
      if (stdout === 'full' && !existsSync(fullDisk)) continue
      const child = startUnheard(program, args, stdout)
      let stderr = ''
      child.stderr?.on('data', (chunk: Buffer) => {
        stderr += chunk
      })
      const [code] = await once(child, 'close')
      const told = stdout === 'closed' ? /^$/ : /^[a-z -]+: could not write the output: ENOSPC.*\n$/
      matches(
        t,
        { code, stderr },
        { code: 1, stderr: told },
        `${program} ${args.join(' ')} ${stdout}`,
      )
    }
  }
})

t.test(
  'a node keeps running when its log cannot be written, and shuts down cleanly',
  { skip: lacks.signals },
  async (t) => {
    const data = join(temporaryDirectory(t), 'data')
    foundSingleMemberFederation({ dataDirectory: data, admissionBits: 0, quarantineMs: 0 })
    for (const stdout of ['closed', 'full'] as const) {
      if (stdout === 'full' && !existsSync(fullDisk)) continue
      // The mixnet is unreachable, so the node logs a lot.
      const start = [
        'start',
        '--data',
        data,
        '--mixnet',
        'local',
        '--mixnet-api',
        'http://127.0.0.1:1/',
      ]
      const node = startUnheard('rookery-node', [...start, '--log-level', 'debug'], stdout)
      t.teardown(() => node.kill('SIGKILL'))
      const ended = once(node, 'exit')
      if (node.stderr === null) throw new TypeError('a pipe')
      await once(node.stderr, 'data')
      node.stderr.destroy()
      const ask = () => askOperatorJson(join(data, 'operator.sock'), 'status')
      for (let asked = 0; asked < 20;) {
        // Each request adds a line to the node's log.
        if ((await ask()) === undefined) await pause(20)
        else asked += 1
        if (node.exitCode !== null) break
      }
      matches(t, await ask(), { state: 'starting' })
      node.kill(stdout === 'closed' ? 'SIGHUP' : 'SIGTERM')
      t.strictSame(await ended, [0, null])
    }
  },
)
