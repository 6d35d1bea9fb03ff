/** Fixture of fake nodes with mailboxes, names that are registered there, and clients that run in simulated time. */
import { type Client, contextOf } from '../../client/core/connect.js'
import type { Context } from '../../client/core/context.js'
import { type Deadline, deadlineIn } from '../../client/core/deadlines.js'
import { retransmissionTimingDefault } from '../../client/core/requests/round-trips.js'
import { createInMemoryStore } from '../../client/core/store-in-memory.js'
import { createMail } from '../../client/messaging/mail/create-mail.js'
import type {
  KeyPackageSupply,
  Mail,
  Mailbox,
  OutgoingEnvelope,
  ReadPositions,
  ReceivedEnvelope,
} from '../../client/messaging/mail/mail.js'
import { openMailbox } from '../../client/messaging/mail/mailbox.js'
import { type MailboxTimings, mailboxTimings } from '../../client/messaging/mail/timings.js'
import { concatBytes, uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import { p256PrivateKey, p256Signer } from '../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { SimulatedClock } from '../../tools/clock/simulated-clock.js'
import { type FakeMembers, startFakeMembers } from '../client/fake-members.js'
import type { ResponseRewriter } from '../client/fake-node.js'
import { claim } from '../client/rig.js'
import { filled } from '../client/small-federation.js'
import { createMailboxNode, type MailboxNode } from './mailbox-node.js'
import { networkClock } from './network-clock.js'

export interface TestClient {
  readonly client: Client
  readonly context: Context
  readonly mail: Mail
  within(timeoutMs?: number): Deadline
}

export interface OpenedMailbox {
  readonly mailbox: Mailbox
  readonly taken: ReceivedEnvelope[]
  /** The numbers of key packages created so far. */
  readonly made: { packages: number; lastResorts: number }
}

export interface OpenMailboxOptions {
  readonly positions?: ReadPositions
  readonly take?: (received: ReceivedEnvelope) => Promise<void>
  readonly timings?: Partial<MailboxTimings>
}

export interface PostOffice {
  readonly place: FakeMembers
  readonly clock: SimulatedClock
  at(member: number): MailboxNode
  nodeKey(member: number): Uint8Array
  /** Sets a function that falsifies a member's responses. Pass undefined to make the member honest again. */
  twist(member: number, twist: ResponseRewriter | undefined): void
  /** Certifies a name, and returns its owner key, which by default is also its device key. */
  name(name: string, homes: readonly number[], content?: NameContent): Signer
  enter(): Promise<TestClient>
  open(
    guest: TestClient,
    name: string,
    device: Signer,
    wishes?: OpenMailboxOptions,
  ): Promise<OpenedMailbox>
  requests(member: number, kind: string): number
}

export interface NameContent {
  readonly owner?: Signer
  readonly devices?: readonly Uint8Array[]
  /** If true, the registration is an update that follows the existing one. */
  readonly isUpdate?: boolean
}

export async function postOffice(
  t: Parameters<typeof startFakeMembers>[0],
  members = 4,
): Promise<PostOffice> {
  const place = await startFakeMembers(t, { members })
  const clock = networkClock(place.network)
  const { federation } = place
  const nodeKey = (member: number) => {
    const key = federation.nodeKeys[member]?.publicKey
    if (key === undefined) throw new RangeError(`No node ${member}`)
    return key
  }
  const offices = place.nodes.map((_, member) => createMailboxNode(federation.id, nodeKey(member)))
  const at = (member: number) => {
    const office = offices[member]
    if (office === undefined) throw new RangeError(`No node ${member}`)
    return office
  }
  const lies = new Map<number, ResponseRewriter>()
  for (const member of offices.keys()) {
    place.twists.set(member, (truth, request, node, asker) => {
      const said = at(member).twist(truth, request, node, asker)
      const lie = lies.get(member)
      if (lie === undefined || said === undefined || said instanceof Uint8Array) return said
      return lie(said, request, node, asker)
    })
  }
  let owners = 0
  return {
    place,
    clock,
    at,
    nodeKey,
    twist(member, twist) {
      if (twist === undefined) lies.delete(member)
      else lies.set(member, twist)
    },
    name(name, homes, content = {}) {
      owners += 1
      const { owner = p256Signer(p256PrivateKey(filled(100 + owners, 48))), devices = [] } = content
      const known = place.at(0).names.get(name)?.registration
      const later = content.isUpdate &&
        known && {
          sequence: known.sequence + 1,
          previous: known.id,
          action: 'update' as const,
        }
      const homeNodes = homes.map(nodeKey)
      place.hold(
        federation.certify(claim(federation, name, { homeNodes, devices, ...later }, owner)),
      )
      return owner
    },
    async enter() {
      const memory = createInMemoryStore()
      // These nodes have no checkpoints. The daily search for one would ask random members, which a test may have silenced.
      await memory.saveCheckpointRecord?.({ searchedAtMs: clock.nowMs() })
      const client = await place.enter({
        clock,
        memory,
        patience: retransmissionTimingDefault,
        nodeShareMs: 15_000,
      })
      // Wait until all members have introduced themselves.
      await clock.settle()
      const context = contextOf(client)
      const within = (timeoutMs = 60_000) => deadlineIn(clock, timeoutMs)
      return { client, context, mail: createMail(context), within }
    },
    async open({ context, within }, name, device, { take, timings, positions } = {}) {
      const taken: ReceivedEnvelope[] = []
      const made = { packages: 0, lastResorts: 0 }
      const mailbox = await openMailbox(
        context,
        {
          name,
          device,
          async take(received) {
            await take?.(received)
            taken.push(received)
          },
          keyPackages: supply(made),
          ...(positions && { positions }),
        },
        within(),
        { ...mailboxTimings, ...timings },
      )
      return { mailbox, taken, made }
    },
    requests: (member, kind) =>
      place
        .at(member)
        .asked()
        .filter(({ body }) => body.kind === kind).length,
  }
}

/** Returns a supply of dummy key packages. They are opaque here, and only need to be distinct. */
function supply(made: { packages: number; lastResorts: number }): KeyPackageSupply {
  return {
    lifetimeSeconds: 30 * 86_400,
    async make(count, { withLastResort = false } = {}) {
      const packages = Array.from({ length: count }, () => uint32BigEndianBytes(++made.packages))
      if (!withLastResort) return { packages }
      made.lastResorts += 1
      return {
        packages,
        lastResort: concatBytes(Uint8Array.of(255), uint32BigEndianBytes(made.lastResorts)),
      }
    },
  }
}

/** Returns the receipt key of the test envelope with this number. */
export const receiptKey = (number: number) => filled(number, 32)

export function testEnvelope(recipient: string, number: number, bytes = 1_400): OutgoingEnvelope {
  const messageId = filled(number, 16)
  messageId[0] = Math.floor(number / 256)
  const receiptHash = sha256(receiptKey(number))
  return { recipient, messageId, envelope: filled(number, bytes), receiptHash }
}
