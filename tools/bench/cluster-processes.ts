/** Runs a federation for benchmarks, with each member in a separate process. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defaultPolicy } from '../../node/membership/default-policy.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import { initialiseFollower } from '../../node/membership/new-data-directory.js'
import { v8Options } from '../../node/v8-options.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import { findFreePorts } from '../cluster/free-ports.js'
import type { MemberRequestName, MemberRequests } from './member-process.js'
import { createTemporaryFolder } from './temporary-folder.js'

const program = fileURLToPath(new URL('member-process.js', import.meta.url))

export interface MemberProcess {
  ask<Ask extends MemberRequestName>(
    ask: Ask,
    content: MemberRequests[Ask]['ask'],
  ): Promise<MemberRequests[Ask]['answer']>
  stop(): Promise<void>
}

export interface ClusterProcesses {
  readonly genesis: CertifiedManifest
  readonly directories: readonly string[]
  /** The multiaddr at which each member listens. */
  readonly addresses: readonly string[]
  /** Starts one member, which then dials the others. */
  start(index: number): Promise<MemberProcess>
  /** Starts all members, and waits until each is connected to all the others. */
  startAll(): Promise<MemberProcess[]>
  /** Starts a mirror that initially has only the genesis. */
  follow(): Promise<MemberProcess>
  close(): Promise<void>
}

export async function createProcessCluster(members: number): Promise<ClusterProcesses> {
  const folder = createTemporaryFolder()
  const directories = Array.from({ length: members }, (_, i) => join(folder.path, `node-${i + 1}`))
  const ports = await findFreePorts(members)
  const addresses = ports.map((port) => `/ip4/127.0.0.1/tcp/${port}`)
  const { genesis } = foundFederationIfMissing({
    directories,
    addresses: addresses.map((one) => [one]),
    policy: { ...defaultPolicy, admissionBits: 0, quarantineMs: 0 },
  })
  const running = new Set<MemberProcess>()
  const run = async (directory: string, listen: string) => {
    const member = await forkMemberProcess(directory, listen)
    running.add(member)
    return member
  }
  const start = (index: number) => run(directories[index] ?? '', addresses[index] ?? '')
  return {
    genesis,
    directories,
    addresses,
    start,
    async startAll() {
      const started = await Promise.all(directories.map((_, i) => start(i)))
      await pollUntil(async () => {
        const all = await Promise.all(started.map((one) => one.ask('status', {})))
        return all.every(({ peers }) => peers === members - 1)
      })
      return started
    },
    follow() {
      const dataDirectory = join(folder.path, `mirror-${running.size}`)
      initialiseFollower({ dataDirectory, chain: [genesis], role: 'mirror' })
      return run(dataDirectory, '')
    },
    async close() {
      for (const one of running) await one.stop()
      folder.remove()
    },
  }
}

/**
 * Polls `condition` until it returns true.
 * @throws Error if that takes longer than `msMax`
 */
export async function pollUntil(
  condition: () => Promise<boolean>,
  { everyMs = 50, msMax = 300_000 } = {},
): Promise<void> {
  const started = performance.now()
  while (!(await condition())) {
    if (performance.now() - started > msMax) throw new Error(`Not so after ${msMax} ms`)
    await new Promise((resolve) => setTimeout(resolve, everyMs))
  }
}

const children = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL')
})

async function forkMemberProcess(directory: string, listen: string): Promise<MemberProcess> {
  const child = fork(program, [directory, listen], {
    serialization: 'advanced',
    execArgv: [...v8Options],
  })
  children.add(child)
  const ended = once(child, 'exit').then(() => children.delete(child))
  const unexpectedExit = ended.then(() => Promise.reject(new Error('A member ended by itself')))
  unexpectedExit.catch(() => undefined)
  await Promise.race([once(child, 'message'), unexpectedExit])
  let isStopping = false
  const ask = createChildRequestSender(child, unexpectedExit)
  return {
    ask,
    async stop() {
      if (isStopping) return
      isStopping = true
      await Promise.race([ask('stop', {}), ended])
      await ended
    },
  }
}

function createChildRequestSender(
  child: ChildProcess,
  unexpectedExit: Promise<never>,
): MemberProcess['ask'] {
  let lastRequestId = 0
  const waiting = new Map<number, (answer: { answer?: unknown; error?: string }) => void>()
  child.on('message', ({ id, ...answer }: { id: number; answer?: unknown; error?: string }) => {
    waiting.get(id)?.(answer)
    waiting.delete(id)
  })
  return async (ask, content) => {
    const id = ++lastRequestId
    const answered = new Promise<{ answer?: unknown; error?: string }>((resolve) => {
      waiting.set(id, resolve)
    })
    child.send({ id, ask, content })
    const { answer, error } = await Promise.race([answered, unexpectedExit])
    if (error !== undefined) throw new Error(error)
    return answer as never
  }
}
