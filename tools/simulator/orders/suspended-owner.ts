/** Checks that the owner of a suspended name can still change it, and that nothing else does. */
import { createDriver } from '../../../cluster/driver.js'
import { validateClaim } from '../../../cluster/slots/signature-checks.js'
import { defaultSettings } from '../../../node/settings.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { type Registration, signRegistration } from '../../../proto/names/registration.js'
import { createDisk } from '../disk.js'
import { keyOfNode, nameOfNode, worldStartMs } from '../node-identity.js'
import { fakeP256Signer, simulatedSignatures } from '../signatures.js'
import { votingSigner } from '../voting-keys.js'
import type { OrderNode, OrderWorld } from './order-world.js'

const decisionMsMax = 120_000

/** Starts the consensus drivers of the honest members. The owner then claims the name, updates it and retires it. */
export function changeSuspendedName(world: OrderWorld, name: string): void {
  const { time, chain, scenario } = world
  const members = world.nodes.filter(({ index }) => index < scenario.members)
  for (const node of members) startDriver(world, node)
  for (const node of members) for (const peer of node.overlay.peers()) node.driver?.connected(peer)
  const owner = fakeP256Signer(`owner of ${name}`)
  let previous: Registration | undefined
  for (const [sequence, action] of (['claim', 'update', 'retire'] as const).entries()) {
    const content = {
      federationId: chain[0].manifest.federationId,
      epoch: 0,
      name,
      sequence,
      previous: previous?.id,
      action,
      scheme: 'native',
      ownerKey: owner.publicKey,
      devices: [],
      homeNodes: [],
      issuedAtMs: Math.floor(worldStartMs + time.nowMs),
      nonce: new Uint8Array(16).fill(sequence),
    } as const
    const registration = signRegistration(content, owner, 0)
    const claim = validateClaim({ kind: 'registration', registration }, previous, {
      chain,
      signatures: simulatedSignatures,
    })
    const isCertifiedAt = ({ driver }: OrderNode) => {
      const known = driver?.lookUpName(name)
      return (
        known?.kind === 'certificate' &&
        equalBytes(known.certificate.registration.id, registration.id)
      )
    }
    const deadlineMs = time.nowMs + decisionMsMax
    while (!members.every(isCertifiedAt) && time.nowMs < deadlineMs) {
      const { driver, service } = world.random.pick(members)
      const blocks = world.options.planted === 'suspension-blocks-updates' && sequence > 0
      if (!(blocks && service?.book.isSuspended(name))) driver?.submit(claim, () => undefined)
      time.runUntil(time.nowMs + 2_000)
    }
    if (!members.every(isCertifiedAt)) {
      world.fail('orders-keep-names', `The ${action} of the suspended '${name}' is not certified.`)
      break
    }
    previous = registration
  }
  for (const node of members) node.driver?.close(() => undefined)
}

function startDriver({ time, chain }: OrderWorld, node: OrderNode): void {
  const { index, overlay, timers } = node
  const nodeKey = keyOfNode(index).publicKey
  const { after } = time
  node.driver = createDriver({
    store: createDisk({ nodeKey, genesis: chain[0], after, syncMs: () => 1, onDurable() {} }),
    overlay,
    timers,
    nodeKey,
    keys: { signer: (epoch) => votingSigner(nameOfNode(index), epoch), erase() {} },
    signatures: simulatedSignatures,
    settings: defaultSettings.deciding,
    onFault(fault) {
      throw fault
    },
  })
}
