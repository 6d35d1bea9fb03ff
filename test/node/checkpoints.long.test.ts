/** Tests that running nodes make checkpoints, and prove their answers against them. */
import { setTimeout as pause } from 'node:timers/promises'
import t from 'tap'
import type { RunningNode } from '../../node/start-node.js'
import { openNameStore } from '../../node/store/store.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { decodeCheckpoint, verifyCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { verifyNameProof } from '../../proto/checkpoints/name-proof.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { openNameOrder } from '../../proto/orders/proof.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { Caller, expectKind } from './support/node.js'
import {
  changeMembers,
  issueOrder,
  keyOf,
  register,
  startCandidate,
  startFourMembers,
} from './support/operators.js'

const settings = { checkpoints: { intervalMs: 200, lagMs: 300, takeoverMs: 200 } }

const lookUp = async (node: RunningNode, name: string, fields: object = { withProofs: true }) =>
  expectKind(await new Caller(node, Date.now).ask({ kind: 'lookup', name, ...fields }), 'lookup')

function chainOf(node: RunningNode): ManifestChain {
  const store = openNameStore(node.paths.store, { readonly: true })
  const chain = store.manifests() as ManifestChain
  store.close()
  return chain
}

/** Waits until the node serves a checkpoint that covers the present moment, and returns its verified answer. */
async function provenAnswer(node: RunningNode, name: string) {
  const sinceMs = Date.now()
  await until(async () => {
    const answer = await lookUp(node, name).catch(() => undefined)
    return answer?.checkpoint !== undefined && decodeCheckpoint(answer.checkpoint).timeMs > sinceMs
  }, 'a new checkpoint')
  const answer = await lookUp(node, name)
  if (answer.outcome === 'pending' || !answer.checkpoint || !answer.proof)
    throw new Error('The answer has no proof.')
  const chain = chainOf(node)
  const checkpoint = verifyCheckpoint(
    decodeCheckpoint(answer.checkpoint),
    chain,
    portableSignatures,
  )
  const found = answer.outcome === 'found' ? answer : undefined
  const order = found?.order && openNameOrder(found.order, name, chain, portableSignatures)
  const claimed = {
    federationId: node.federationId,
    name,
    sequence: found?.certificate.registration.sequence,
    order,
  }
  verifyNameProof(answer.proof, checkpoint, claimed)
  return { outcome: answer.outcome, proof: answer.proof, checkpoint, claimed }
}

t.test('members and mirrors prove registrations, absences and suspensions', async (t) => {
  const { cluster, a, b, c, d } = await startFourMembers(t, settings)
  const { node: mirror } = await startCandidate(cluster, a)
  await Promise.all(Array.from({ length: 40 }, (_, i) => register(a, `user${i}`)))
  for (const node of [a, b, c, d, mirror]) {
    t.equal((await provenAnswer(node, 'user7')).outcome, 'found')
    t.equal((await provenAnswer(node, 'nobody')).outcome, 'absent')
  }

  const plain = await lookUp(a, 'user7', { withOrders: true })
  t.notOk('checkpoint' in plain || 'proof' in plain, 'older clients get no new fields')
  const refusal = await new Caller(mirror, Date.now).ask({ kind: 'lookup', name: 'nobody' })
  matches(t, refusal, { code: 'unknown-name' }, 'and no absence from a mirror')

  await issueOrder([a, b, c, d], ['suspend', 'user7', '--reason', 'spam'])
  const suspended = await provenAnswer(mirror, 'user7')
  const hidden = { ...suspended.claimed, order: undefined }
  t.throws(() => verifyNameProof(suspended.proof, suspended.checkpoint, hidden), /omits an order/)
  await issueOrder([a, b, c, d], ['lift', 'user7'])
  const lifted = await provenAnswer(mirror, 'user7')
  t.throws(
    () => verifyNameProof(lifted.proof, lifted.checkpoint, suspended.claimed),
    /omits an order/,
    'a lifted suspension cannot be replayed',
  )
})

t.test(
  'checkpoints continue while names are registered, without a member, and in the next epoch',
  async (t) => {
    const { a, b, c, d } = await startFourMembers(t, settings)
    let isRunning = true
    const load = async (node: RunningNode, label: string) => {
      for (let i = 0; isRunning; i++) {
        await register(node, `${label}${i}`)
        // The simulated clock hardly advances in a process that is never idle.
        await pause(20)
      }
    }
    const loads = [load(a, 'ann'), load(b, 'ben'), load(c, 'cat')]
    const first = await provenAnswer(d, 'nobody')
    const second = await provenAnswer(c, 'nobody')
    isRunning = false
    await Promise.all(loads)
    t.notOk(
      equalBytes(first.checkpoint.namesRoot, second.checkpoint.namesRoot),
      'the set has grown',
    )

    await d.close()
    t.equal((await provenAnswer(a, 'ann0')).checkpoint.epoch, 0)
    await changeMembers([a, b, c], { change: 'remove', nodeKeys: [keyOf(d)] }, [a, b, c])
    t.equal((await provenAnswer(b, 'ann0')).checkpoint.epoch, 1)
  },
)
