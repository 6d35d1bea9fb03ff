/** A client and several fake member nodes that know each other. The invite names only the first. */
import type { Client } from '../../client/core/connect.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { FakeNode, ResponseRewriter } from './fake-node.js'
import { claim, type Rig, rig } from './rig.js'
import type { SmallFederationOptions } from './small-federation.js'

export interface FakeMembers extends Rig {
  /** The nodes, ordered by the index of their keys. */
  readonly nodes: readonly FakeNode[]
  /** For each node, a function that rewrites its honest responses. The map may be changed at any time. */
  readonly twists: Map<number, ResponseRewriter>
  /** The number of manifests that each node knows. A node without an entry knows all of them. */
  readonly epochs: Map<number, number>
  /** The nodes that have not settled in their newest epoch. */
  readonly unsettled: Set<number>
  /** Stores a certificate at the given members, or at all members if none is given. */
  hold(certificate: Certificate, ...members: readonly number[]): void
  at(node: number): FakeNode
  /** Connects a client with short timeouts, so that a silent node costs little time. */
  enter(options?: Parameters<Rig['connect']>[0]): Promise<Client>
}

/** The time allowed for one node: long enough for a busy machine, and short enough for a test to wait for. */
const nodeShareMs = 2_500

export async function startFakeMembers(
  t: Parameters<typeof rig>[0],
  federation: SmallFederationOptions = { members: 4 },
): Promise<FakeMembers> {
  const twists: FakeMembers['twists'] = new Map()
  const epochs: FakeMembers['epochs'] = new Map()
  const unsettled: FakeMembers['unsettled'] = new Set()
  const nodes: FakeNode[] = []
  const optionsOf = (member: number) => ({
    member,
    epochs: () => epochs.get(member) ?? made.federation.manifests.length,
    settled: () => !unsettled.has(member),
    others: () => nodes.filter((one) => one.member !== member).map((one) => one.presence()),
    twist: (...[truth, request, node, asker]: Parameters<ResponseRewriter>) => {
      const isUnsettled = unsettled.has(member) && truth.kind === 'lookup'
      if (isUnsettled && truth.outcome === 'absent') return notReady
      const twist = twists.get(member)
      return twist === undefined ? truth : twist(truth, request, node, asker)
    },
  })
  const made: Rig = await rig(t, { federation, ...optionsOf(0) })
  nodes.push(made.node)
  for (let member = 1; member < (federation.members ?? 1); member++) {
    nodes.push(await made.another(optionsOf(member)))
  }
  const at = (member: number) => {
    const node = nodes[member]
    if (node === undefined) throw new RangeError(`No node ${member}`)
    return node
  }
  return {
    ...made,
    nodes,
    twists,
    epochs,
    unsettled,
    at,
    hold(certificate, ...members) {
      const { name } = certificate.registration
      const holders = members.length === 0 ? nodes : members.map(at)
      for (const node of holders) node.names.set(name, certificate)
    },
    enter: (options) => made.connect({ nodeShareMs, ...options }),
  }
}

const notReady: ResponseBody = {
  kind: 'refusal',
  code: 'not-ready',
  sentence: 'This node has not settled.',
  retry: false,
  retryAfterMs: 0,
}

/** Returns a chain of certificates for one name: a claim, followed by successive updates. */
export function certificateChain(
  federation: Rig['federation'],
  name: string,
  length: number,
): readonly Certificate[] {
  const certificates: Certificate[] = []
  for (let sequence = 0; sequence < length; sequence++) {
    const previous = certificates.at(-1)?.registration.id
    const action = sequence === 0 ? 'claim' : 'update'
    const registration = claim(federation, name, { sequence, previous, action })
    certificates.push(federation.certify(registration))
  }
  return certificates
}
