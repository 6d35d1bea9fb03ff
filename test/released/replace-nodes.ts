/** Nodes are replaced one by one while programs of both versions write to each other and register names. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Test } from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { decidedAt } from '../../tools/chaos/decided.js'
import { Ledger } from '../../tools/chaos/ledger.js'
import { nodes, type ReplaceableCluster } from './replaceable-cluster.js'

/** All four are in this process, and should not be what takes the longest. */
const textEachMs = 2_000
/** So much is said and decided at least, however fast the nodes are replaced. */
const leastNames = 9
const leastTexts = 21

/** Somebody who writes all the while, with a program of one version. */
export interface Writer {
  readonly name: string
  readonly rookery: Rookery
}

export async function replaceNodes(
  t: Test,
  cluster: ReplaceableCluster,
  writers: readonly Writer[],
): Promise<void> {
  const ledger = new Ledger()
  for (const writer of writers) void listen(writer, ledger)
  const work = keepWorking(writers, ledger)
  cluster.use('today')
  try {
    for (const node of nodes) {
      await cluster.stop(node)
      await cluster.start(node)
      await work.whileNobodyRegisters(() => cluster.untilSame())
      t.pass(`${node} runs today's program, and all have the same names`)
      if (node === nodes[0]) await expectDoorToStayOpen(t, cluster.directoryOf(node))
    }
    // A fast machine replaces the nodes before much was said.
    await work.until(() => ledger.decided >= leastNames && ledger.said >= leastTexts)
  } finally {
    // Also after a failure: nobody goes on under the tests that follow.
    await work.end()
  }
  await cluster.untilSame()
  while (ledger.underway > 0) await pause(100)
  const stores = new Map(nodes.map((node) => [node, decidedAt(cluster.directoryOf(node))]))
  const { passed, faults } = ledger.judge(stores)
  t.same(faults, [])
  t.pass(`${passed} checks: ${ledger.decided} names, ${ledger.said} texts`)
}

/** Members that know no vouchers would leave slots open for ever. */
async function expectDoorToStayOpen(t: Test, directory: string): Promise<void> {
  const proposing = askOperatorJson(dataPaths(directory).operatorSocket, 'propose', {
    change: 'policy',
    policy: { names: 'invited' },
  })
  await t.rejects(proposing, { message: /does not support invitations|version is not known/ })
}

async function listen({ name, rookery }: Writer, ledger: Ledger): Promise<void> {
  for await (const { sender, text } of rookery.messages()) {
    ledger.noteHeard({ from: sender, to: name, text })
  }
}

/** Each writes to the others in turn, and registers further names. */
function keepWorking(writers: readonly Writer[], ledger: Ledger) {
  let isOver = false
  /** What somebody registers now. */
  let registering = Promise.resolve()
  let isPaused = false
  const write = async ({ name, rookery }: Writer) => {
    const others = writers.filter((other) => other.name !== name)
    for (let number = 0; !isOver; number++) {
      const to = others[number % others.length]?.name ?? ''
      const said = { from: name, to, text: `${name} ${number}` }
      await rookery.send(to, said.text, { wait: 'written' })
      ledger.noteSaid(said)
      await pause(textEachMs)
    }
  }
  const register = async () => {
    for (let number = 0; !isOver; number++) {
      const { name: who = '', rookery } = writers[number % writers.length] ?? {}
      registering = (async () => {
        if (isPaused || rookery === undefined) return
        const { certificate } = await rookery.register(`${who}-${number}`)
        const { name, sequence, id } = certificate.registration
        ledger.noteDecided({ name, sequence, id: Buffer.from(id).toString('hex') })
      })()
      await registering
      await pause(textEachMs)
    }
  }
  const working = Promise.all([...writers.map(write), register()])
  working.catch(() => {})
  return {
    async whileNobodyRegisters(look: () => Promise<void>) {
      isPaused = true
      await registering
      // Whoever fails at his work ends the test.
      await Promise.race([look(), working])
      isPaused = false
    },
    async until(isEnough: () => boolean) {
      const enough = async () => {
        while (!isEnough() && !isOver) await pause(100)
      }
      await Promise.race([enough(), working])
    },
    async end() {
      isOver = true
      await working
    },
  }
}
