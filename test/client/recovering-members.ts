/** Four fake nodes, each of which can switch to another chain and directory, as it does when it installs a recovery. */
import { type Client, type ConnectOptions, connect } from '../../client/core/connect.js'
import type { ClientEvent } from '../../client/core/events.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import type { FederationInvite } from '../../proto/invites/invite.js'
import { signPresence } from '../../proto/members/presence.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import { signAbsence } from '../../proto/names/absence.js'
import type { Registration } from '../../proto/names/registration.js'
import { recoveryVersion } from '../../proto/requests/requests.js'
import { certify, type TestFederation, testFederation } from '../support/federation.js'
import { type FakeNode, openFakeNode } from './fake-node.js'
import { fastRetransmission } from './rig.js'
import { type SmallFederation, signerOf, smallFederation } from './small-federation.js'

/** @param hasOutsider Whether to start a fifth node, which no invite and no other node lists. */
export async function startRecoveringMembers(
  t: { teardown(run: () => unknown): void },
  { hasOutsider = false } = {},
) {
  const genesis = testFederation(4)
  const { federationId } = genesis
  const outsiders = hasOutsider ? testFederation(5).members.slice(4) : []
  const nodeKeys = [...genesis.members, ...outsiders].map(({ node }) => node)
  const network = createMemoryNetwork()
  const followed: TestFederation[] = nodeKeys.map(() => genesis)
  const template = smallFederation()
  const nodes: FakeNode[] = []
  for (const [member, signer] of nodeKeys.entries()) {
    const current = (): TestFederation => followed[member] ?? genesis
    const { publicKey: nodeKey } = signerOf(nodeKeys, member)
    const federation: SmallFederation = {
      ...template,
      get manifests() {
        return current().chain
      },
      certify: (registration) => certify(current(), registration),
      isMember: () => current().members.some(({ node }) => node === signer),
      presence: (_, address, content) =>
        signPresence({ ...template.presence(0, address, content), federationId, nodeKey }, signer),
      absence: (_, name, requestId, epoch = 0) =>
        signAbsence({ federationId, epoch, name, requestId, nodeKey }, signer),
    }
    const node = await openFakeNode({
      network,
      federation,
      member,
      others: () =>
        nodes
          .slice(0, 4)
          .filter((one) => one.member !== member)
          .map((one) => one.presence()),
      twist(truth) {
        const recoveryId = newestRecoveryOf(current().chain)?.recovery.id
        return truth.kind === 'hello' ? { ...truth, version: recoveryVersion, recoveryId } : truth
      },
    })
    t.teardown(() => node.close())
    nodes.push(node)
  }
  const invite: FederationInvite = {
    federationId,
    addresses: nodes.slice(0, 4).map(({ address }) => address),
  }
  const keys = createInMemoryKeys()
  const memory = createInMemoryStore()
  const events: ClientEvent[] = []
  return {
    genesis,
    outsiders,
    network,
    nodes,
    invite,
    keys,
    memory,
    events,
    /** Lets the given nodes, or all, follow a chain and serve exactly these registrations, certified in its last epoch. */
    serve(federation: TestFederation, names: readonly Registration[], members = [0, 1, 2, 3]) {
      const certificates = names.map((one) => certify(federation, one))
      for (const node of nodes.filter(({ member }) => members.includes(member))) {
        followed[node.member] = federation
        node.names.clear()
        for (const one of certificates) node.names.set(one.registration.name, one)
      }
    },
    /** Connects a client that asks node 0 first. By default, all clients share their keys and store. */
    async enter(options: Partial<ConnectOptions> = {}): Promise<Client> {
      const client = await connect({
        invite,
        inviteOrder: 'given',
        openCarrier: (carrierEvents) => network.open(carrierEvents),
        keys,
        memory,
        signatures: nodeSignatures,
        patience: fastRetransmission,
        onEvent: (event) => events.push(event),
        ...options,
      })
      t.teardown(() => client.close())
      return client
    },
  }
}
