/** Schedules what a scenario plans: the changes of names and members, the lies, and the faults. */
import { validateClaim } from '../../../cluster/slots/signature-checks.js'
import { signRegistration } from '../../../proto/names/registration.js'
import { nextManifestOf } from '../genesis.js'
import { worldStartMs } from '../node-identity.js'
import { fakeP256Signer, simulatedSignatures } from '../signatures.js'
import { activeMs, type NameChange } from './checkpoint-scenario.js'
import type { CheckpointWorld } from './checkpoint-world.js'

const resubmitMs = 6_000

export function scheduleCheckpointEvents(world: CheckpointWorld): void {
  const { scenario, time, nodes, network, liars, random } = world
  for (const change of scenario.changes) time.after(change.atMs, () => changeName(world, change))
  for (const { atMs, lie } of scenario.proposals) time.after(atMs, () => liars.propose(lie))
  time.after(random.below(activeMs * 1.5), () => liars.replay())
  for (const node of nodes) {
    node.start()
    for (const { atMs, ms } of scenario.crashes.filter((crash) => crash.node === node.index)) {
      time.after(atMs, () => node.crash())
      time.after(atMs + ms, () => node.start())
    }
    if (scenario.older?.node === node.index && Number.isFinite(scenario.older.upgradesAtMs)) {
      time.after(scenario.older.upgradesAtMs, () => {
        node.crash()
        node.isUpgraded = true
        node.start()
      })
    }
    const orderAtMs = scenario.orderAtMs?.[node.index]
    if (orderAtMs === undefined) continue
    time.after(orderAtMs, () => {
      node.order = world.order
    })
  }
  for (const { atMs, ms, nodes: cutOff } of scenario.cuts) {
    const inside = nodes.filter(({ index }) => cutOff.includes(index))
    const outside = nodes.filter((node) => !inside.includes(node))
    time.after(atMs, () => {
      const restores = inside.flatMap(({ index: a }) =>
        outside.flatMap(({ index: b }) => [network.cut(a, b), network.cut(b, a)]),
      )
      time.after(ms, () => {
        for (const restore of restores) restore()
        for (const node of inside) world.connect(node, outside)
      })
    })
  }
  if (scenario.epochChange) time.after(scenario.epochChange.atMs, () => changeEpoch(world))
  time.after(activeMs, () => {
    network.quality = { delayMinMs: 5, delayMeanMs: 30, loss: 0, repetition: 0 }
  })
}

/** Claims or updates a name at one member. The owner does not retry, since no promise here depends on the outcome. */
function changeName(world: CheckpointWorld, { name, hiddenFrom }: NameChange): void {
  const { nodes, random, ledger, federationId, time } = world
  const asked = nodes.filter(({ index, driver }) => driver && !hiddenFrom?.includes(index))
  const node = asked.length > 0 ? random.pick(asked) : undefined
  if (node?.driver === undefined) return
  const { chain } = node.driver
  const previous = node.disk.newest(name)?.certificate.registration
  const owner = fakeP256Signer(`owner of ${name}`)
  const content = {
    federationId,
    epoch: chain.length - 1,
    name,
    sequence: (previous?.sequence ?? -1) + 1,
    previous: previous?.id,
    action: previous ? 'update' : 'claim',
    scheme: 'native',
    ownerKey: owner.publicKey,
    devices: [],
    homeNodes: [],
    issuedAtMs: Math.floor(worldStartMs + time.nowMs),
    nonce: new Uint8Array(16),
  } as const
  const registration = signRegistration(content, owner, 0)
  const verifier = { chain, signatures: simulatedSignatures }
  const claim = validateClaim({ kind: 'registration', registration }, previous, verifier)
  ledger.claimed(registration)
  if (hiddenFrom) world.stalled.push({ slot: registration.slot, hiddenFrom })
  world.trace(() => `node ${node.index} gets ${name} ${content.sequence}`)
  node.driver.submit(claim, () => undefined)
}

function changeEpoch(world: CheckpointWorld): void {
  const { scenario, chain, nodes, time, random } = world
  const founders = Array.from({ length: scenario.members }, (_, i) => i)
  const members = founders.map((one) =>
    one === scenario.epochChange?.leaving ? scenario.members : one,
  )
  for (const node of nodes) if (members.includes(node.index)) node.keys.announce(1)
  const next = nextManifestOf(chain[0].manifest, founders, members)
  const claim = validateClaim(next, undefined, { chain, signatures: simulatedSignatures })
  const submitUntilDecided = () => {
    if (nodes.some(({ disk }) => disk.durable.manifests.length > 1)) return
    random.pick(nodes).driver?.submit(claim, () => undefined)
    time.after(resubmitMs, submitUntilDecided)
  }
  submitUntilDecided()
  world.losesCloses = true
  time.after(scenario.epochChange?.ms ?? 0, () => {
    world.losesCloses = false
  })
}
