/** A test rig with one client, one fake node and their dependencies. */
import { type Client, type ConnectOptions, connect } from '../../client/core/connect.js'
import type { ClientEvent } from '../../client/core/events.js'
import type { Keys, Memory } from '../../client/core/ports.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import {
  createMemoryNetwork,
  type MemoryNetwork,
  type MemoryNetworkOptions,
} from '../../client/mixnet/memory-carrier.js'
import {
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../proto/names/registration.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import { type FakeNode, type FakeNodeOptions, openFakeNode } from './fake-node.js'
import {
  filled,
  type SmallFederation,
  type SmallFederationOptions,
  smallFederation,
} from './small-federation.js'

interface CleanUp {
  teardown(run: () => unknown): void
}

export interface Rig {
  readonly network: MemoryNetwork
  readonly federation: SmallFederation
  readonly node: FakeNode
  readonly keys: Keys
  readonly memory: Memory
  readonly events: ClientEvent[]
  /**
   * Starts another node of the same federation. The client asks it after the first if its address is in `addresses`.
   */
  another(options: Omit<FakeNodeOptions, 'network' | 'federation'>): Promise<FakeNode>
  connect(options?: Partial<ConnectOptions> & { addresses?: readonly string[] }): Promise<Client>
}

export interface RigOptions extends Omit<FakeNodeOptions, 'network' | 'federation'> {
  readonly federation?: SmallFederationOptions
  readonly network?: MemoryNetworkOptions
}

/** Short retransmission timings. The in-memory network has no latency, so a response that takes longer was lost. */
export const fastRetransmission = { firstMs: 40, factor: 1.5, longestMs: 400 }

export async function rig(t: CleanUp, options: RigOptions = {}): Promise<Rig> {
  const network = createMemoryNetwork(options.network)
  const federation = smallFederation(options.federation)
  // Nodes use the clock of the client that connected last, unless they have their own.
  let nowMs: () => number = Date.now
  const open = async (more: Omit<FakeNodeOptions, 'network' | 'federation'>) => {
    const made = await openFakeNode({ nowMs: () => nowMs(), ...more, network, federation })
    t.teardown(() => made.close())
    return made
  }
  const { federation: _, network: __, ...nodeOptions } = options
  const node = await open(nodeOptions)
  const keys = createInMemoryKeys()
  const memory = createInMemoryStore()
  const events: ClientEvent[] = []
  return {
    network,
    federation,
    node,
    keys,
    memory,
    events,
    another: open,
    async connect({ addresses = [node.address], ...more } = {}) {
      const { clock } = more
      if (clock !== undefined) nowMs = () => clock.nowMs()
      const client = await connect({
        invite: { federationId: federation.id, addresses },
        inviteOrder: 'given',
        openCarrier: (carrierEvents) => network.open(carrierEvents),
        keys,
        memory,
        patience: fastRetransmission,
        onEvent: (event) => events.push(event),
        ...more,
      })
      t.teardown(() => client.close())
      return client
    },
  }
}

export const someOwner = p256Signer(p256PrivateKey(filled(3, 48)))
export const otherOwner = p256Signer(p256PrivateKey(filled(4, 48)))

/** Returns a signed claim of a name, by `someOwner` unless another owner is given. */
export function claim(
  federation: SmallFederation,
  name: string,
  content: Partial<RegistrationContent> = {},
  owner = someOwner,
): Registration {
  return signRegistration(
    {
      federationId: federation.id,
      epoch: 0,
      name,
      sequence: 0,
      action: 'claim',
      scheme: 'native',
      ownerKey: owner.publicKey,
      devices: [],
      homeNodes: [],
      issuedAtMs: 1_795_228_759_123,
      nonce: filled(5, 16),
      ...content,
    },
    owner,
    0,
  )
}
