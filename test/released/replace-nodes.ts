/** Upgrades the nodes one by one while clients of both versions send messages and register names. */
import type { Test } from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { readDecidedRegistrations } from '../../tools/chaos/decided.js'
import { ChaosLedger } from '../../tools/chaos/ledger.js'
import { until } from '../support/until.js'
import { currentVersion } from './earlier-version.js'
import type { MixedFederation } from './mixed-federation.js'

/**
 * @param users Four clients, each with a registered name.
 * @param halfway Runs while two nodes of each version are up.
 */
export async function replaceNodes(
  t: Test,
  federation: MixedFederation,
  users: readonly Rookery[],
  halfway: () => Promise<void>,
): Promise<void> {
  const ledger = new ChaosLedger()
  const listening = new AbortController()
  const listeners = users.map((user) => listen(user, ledger, listening.signal))
  let rounds = 0
  const nextRound = () => runRound(users, rounds++, ledger)

  await nextRound()
  for (const node of federation.nodes) {
    // One round starts while the node shuts down, and another while it is down.
    const restart = async () => {
      await node.stop()
      await Promise.all([nextRound(), node.start(currentVersion)])
    }
    await Promise.all([nextRound(), restart()])
    await federation.untilSynchronised()
    if (node === federation.nodes[1]) await halfway()
  }
  await until(() => ledger.underway === 0)
  listening.abort()
  await Promise.all(listeners)

  const stores = new Map(
    federation.nodes.map((node) => [node.name, readDecidedRegistrations(node.directory)]),
  )
  t.strictSame(
    ledger.checkNamesAndDeliveries(stores).faults,
    [],
    'no name is lost, and each message arrives once',
  )
  t.strictSame({ names: ledger.decided, messages: ledger.said }, { names: 9, messages: 36 })
}

async function listen(user: Rookery, ledger: ChaosLedger, signal: AbortSignal): Promise<void> {
  for await (const { sender, text } of user.messages({ signal })) {
    ledger.recordReceived({ from: sender, to: user.name ?? '', text })
  }
}

/** Each user sends one message, and one user registers another name. Recipients and the registering user rotate. */
async function runRound(
  users: readonly Rookery[],
  round: number,
  ledger: ChaosLedger,
): Promise<void> {
  const send = async (user: Rookery) => {
    const others = users.filter((other) => other !== user)
    const to = others[round % others.length]?.name ?? ''
    const text = `${user.name} ${round}`
    await user.send(to, text, { wait: 'written' })
    ledger.recordSent({ from: user.name ?? '', to, text })
  }
  const register = async (user: Rookery) => {
    const { certificate } = await user.register(`${user.name}-${round}`)
    const { name, sequence, id } = certificate.registration
    ledger.recordDecided({ name, sequence, id: bytesToHex(id) })
  }
  const registering = users.filter((_, index) => index === round % users.length)
  await Promise.all([...users.map(send), ...registering.map(register)])
}
