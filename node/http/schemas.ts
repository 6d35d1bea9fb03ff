/**
 * The response schemas of the HTTP API. Each schema defines the TypeScript type, the serialised response and its entry
 * in the OpenAPI document. A field that is not in the schema is never sent.
 */
import Type, { type Static, type TObject, type TProperties, type TSchema } from 'typebox'
import { nameLengthLimit } from '../../proto/limits.js'

const text = (description: string) => Type.String({ description })
const count = (description: string) => Type.Integer({ minimum: 0, description })
const percent = (description: string) => Type.Number({ minimum: 0, description })
const bool = (description: string) => Type.Boolean({ description })
const orNull = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()])
const key = (description: string) =>
  Type.String({ pattern: '^[0-9a-f]{64}$', description: `${description}: 32 bytes as hex digits` })
const time = (description: string) => Type.String({ format: 'date-time', description })

/** The id and description of a schema in the OpenAPI document. */
export interface NamedSchema {
  readonly $id: string
  readonly description: string
}

const shared: (TSchema & NamedSchema)[] = []
/** All named schemas, which the server registers so that routes can refer to them. */
export const sharedSchemas: readonly (TSchema & NamedSchema)[] = shared

function registerNamedObjectSchema<Properties extends TProperties>(
  $id: string,
  description: string,
  properties: Properties,
): TObject<Properties> & NamedSchema {
  const names = { $id, description }
  const schema = Object.assign(Type.Object(properties, { additionalProperties: false }), names)
  shared.push(schema)
  return schema
}

export const Refusal = registerNamedObjectSchema('Refusal', 'An error', {
  error: text('What went wrong'),
})

export const Health = registerNamedObjectSchema('Health', 'Whether the node is healthy', {
  healthy: bool('Whether it runs normally and can be reached by clients and other members'),
  reasons: Type.Array(Type.String(), { description: 'Problems, if there are any' }),
  warnings: Type.Optional(
    Type.Array(Type.String(), { description: 'A failed backup or a lost file, if any' }),
  ),
})

export const Readiness = registerNamedObjectSchema('Readiness', 'Whether the node is ready', {
  ready: bool('Whether it has all names and answers clients'),
  state: text('One of starting, synchronising, serving, stopping'),
})

const state = Type.Enum(['starting', 'synchronising', 'serving', 'stopping'])

export const Status = registerNamedObjectSchema('Status', 'Status of the node', {
  summary: text('The status in one sentence'),
  healthy: bool('As in /health'),
  state,
  version: text('Version of the program'),
  uptimeSeconds: count('Seconds since the start'),
  role: Type.Enum(['alone', 'member', 'mirror']),
  voting: bool('Whether it can vote now'),
  epoch: count('Number of the current manifest, which lists the members'),
  members: count('Number of members'),
  quorum: count('Number of members needed for a decision'),
  quorumCanVote: Type.Enum(['yes', 'no', 'unknown'], {
    description: 'Whether a quorum of the members that this node reaches can vote',
  }),
  quorumReason: Type.Optional(text('Why quorumCanVote is not yes, and what to do')),
  pendingRecovery: Type.Optional(
    text('Fingerprint of a recovery that this node has yet to install'),
  ),
  membersVoting: count('Number of members that are known to be able to vote'),
  checkpoint: Type.Object(
    {
      state: Type.Enum(['fresh', 'late', 'stale', 'waiting', 'inactive'], {
        description: 'Late and stale come with a warning; waiting and inactive with a note',
      }),
      time: orNull(time('Nothing that was decided by then is missing')),
      ageSeconds: orNull(count('Usually 30 to 90; clients accept up to 600')),
      note: Type.Optional(text('Explanation of a state that needs no warning')),
    },
    { description: 'Newest checkpoint, with which the node proves that its answers are fresh' },
  ),
  warnings: Type.Array(Type.String(), { description: 'Problems that the operator should fix' }),
})

export const MixnetWay = registerNamedObjectSchema('MixnetWay', 'Connection to the mixnet', {
  state: Type.Enum(['connecting', 'connected', 'reconnecting', 'failed', 'closed']),
  reason: Type.Optional(text('Why clients cannot reach the node')),
  address: orNull(text('Mixnet address')),
  gateway: orNull(text('Key of the gateway')),
  reachableSince: orNull(time('Since when clients can reach the node')),
  roundTripMs: orNull(count('Round trip of the last test message, in milliseconds')),
  probesSent: count('Test messages since the start'),
  probesLost: count('Lost test messages since the start'),
  replyBlocks: Type.Optional(
    Type.Object(
      {
        senders: count('Senders in the table'),
        blocks: count('Unused reply blocks'),
        bytes: count('Estimated memory'),
        bytesMax: count('Limit of the memory'),
        used: count('Blocks that were used'),
        expired: count('Blocks that expired'),
        evicted: count('Blocks that were dropped at a limit'),
      },
      { description: 'Totals of the SURB table; only while the responder runs' },
    ),
  ),
})

const PresentNode = Type.Object({
  nodeKey: key('Key of the node'),
  label: Type.Optional(text('Label that a quorum has given the member; show it beside the key')),
  contact: Type.Optional(text('How to reach its operator; may be empty')),
  isSelf: bool('Whether it is this node'),
  member: orNull(count('Index in the manifest; null if it is not a member')),
  role: orNull(Type.Enum(['member', 'mirror'])),
  state: orNull(state),
  version: orNull(text('Version of its program')),
  epoch: orNull(count('Its current epoch')),
  names: orNull(count('Number of names that it has; null if unknown')),
  certificates: orNull(count('Number of decided registrations that it has')),
  voting: orNull(
    Type.Enum(['yes', 'no-key', 'old-copy', 'waiting', 'unreachable', 'unknown'], {
      description: 'Whether it can vote, or why it cannot; null if it is not a member',
    }),
  ),
  connected: bool('Whether this node is connected to it'),
  agrees: orNull(bool('Whether it has the same names; null if not compared yet')),
  heardMsAgo: orNull(count('Milliseconds since its last message')),
  mixnetAddress: orNull(text('Address for clients')),
  multiaddrs: Type.Array(Type.String(), { description: 'Addresses for other nodes' }),
  vouched: Type.Optional(
    count('Where names are by invitation: newcomers that it has let in within a week'),
  ),
})

export const Presence = registerNamedObjectSchema('Presence', 'All known nodes, members first', {
  nodes: Type.Array(PresentNode),
})

export const Keys = registerNamedObjectSchema('Keys', 'Members and their keys', {
  federationId: key('Hash of the first manifest'),
  nodeKey: key('Key of this node'),
  epoch: count('Number of the manifest'),
  members: Type.Array(
    Type.Object({
      nodeKey: key('Key of a member'),
      votingKey: orNull(key('Key for its votes in this epoch')),
    }),
  ),
})

export const Counts = registerNamedObjectSchema('Counts', 'Counts of names and requests', {
  names: count('Names that were ever registered, including retired ones'),
  certificates: count('Decided registrations'),
  undecided: count('Registrations that are being decided'),
  waiting: count('Registrations that wait to be decided'),
  sessions: count('Devices that are logged in'),
  requests: count('Requests since the start'),
  answers: count('Requests that were answered'),
  refusals: count('Requests that were refused, with the reason'),
  repeats: count('Repeated requests, which got the same answer'),
  nymchat: count('Frames of nymCHAT clients'),
  dropped: count('Invalid frames, and frames over the rate limit'),
  unanswered: count('Answers that could not be sent'),
})

export const Sync = registerNamedObjectSchema(
  'Sync',
  'Whether the node is in sync with the others',
  {
    synced: bool('Whether a quorum, including this node, has the same names'),
    settled: bool('Whether the change to this epoch is finished'),
    change: Type.Optional(text('Progress of the change')),
    missing: count('Missing registrations'),
    namesRoot: orNull(key('Hash of all names; nodes with the same names have the same hash')),
    agreeing: count('Other members with the same names'),
    others: count('Other members'),
  },
)

export const EvidenceReport = registerNamedObjectSchema(
  'Evidence',
  'Evidence against dishonest members',
  {
    exposed: Type.Array(key('Key of a member'), { description: 'Dishonest members of this epoch' }),
    contradicted: count(
      'Names with two certificates; above 0, more members are dishonest than the federation tolerates',
    ),
    pieces: count('Stored proofs of all epochs'),
  },
)

export const Mailboxes = registerNamedObjectSchema('Mailboxes', 'Stored messages for recipients', {
  names: count('Names with stored messages'),
  waiting: count('Stored messages'),
  bytes: count('Size of the stored messages'),
  keyPackageBytes: count('Size of the stored key packages, which start chats'),
  percentFull: percent('Share of the space used for messages'),
  stored: count('Messages received since the start'),
  refused: count('Messages that were refused since the start'),
  files: count('Stored files'),
  fileBytes: count('Size of the stored files'),
  shelfPercentFull: percent('Share of the space used for files'),
})

export const Outbox = registerNamedObjectSchema('Outbox', 'Messages to other nodes', {
  waiting: count('Messages that wait to be sent'),
  bytes: count('Size of these messages'),
  percentFull: percent('Share of the space used for them'),
  oldestAt: orNull(time('When the oldest was written')),
  delivered: count('Messages delivered to other nodes since the start'),
  failed: count('Messages that could not be delivered since the start'),
})

const measured = {
  lostPercent: percent('Requests without an answer in the last hour'),
  roundTripMs: orNull(count('Median in milliseconds; null if there was no answer')),
}

export const Quality = registerNamedObjectSchema(
  'Quality',
  'Quality of the connections to members',
  {
    nodes: Type.Array(
      Type.Object({
        nodeKey: key('Key of a member'),
        reports: count('Number of members that measured it'),
        ...measured,
      }),
      { description: 'Medians of the measurements of all members' },
    ),
    ways: Type.Array(
      Type.Object({ from: key('Member that measured'), to: key('Measured member'), ...measured }),
    ),
  },
)

export const MixNodes = registerNamedObjectSchema('MixNodes', 'Known mix nodes and gateways', {
  nodes: Type.Array(
    Type.Object({
      key: text('Key of the node'),
      role: Type.Enum(['mix', 'gateway']),
      layer: orNull(count('Layer of a mix node, 1 to 3; null if it has none right now')),
      answersPercent: orNull(count('Share of the latest test requests that were answered')),
      received: count('Packets received in the last second'),
      sent: count('Packets sent in the last second'),
      dropped: count('Packets dropped since its start'),
    }),
    { description: "Only for the federation's own mixnet or a local one" },
  ),
})

const Contest = Type.Object({
  name: text('The name'),
  claims: count('Number of competing registrations'),
  round: count('Voting round, from 0'),
  step: Type.Enum(['propose', 'prevote', 'precommit']),
  voters: count('Members that have voted in this round'),
})

export const Contests = registerNamedObjectSchema(
  'Contests',
  'Names with several competing registrations or more than one voting round, oldest first',
  {
    contests: Type.Array(Contest),
  },
)

const Proposal = Type.Object({
  kind: Type.Enum(['manifest', 'order'], {
    description: 'A manifest changes members or policy; an order suspends names or labels members',
  }),
  id: text('The id for rookery-node approve'),
  epoch: count('The epoch that a manifest would begin, or whose members approve an order'),
  changes: Type.Array(Type.String(), { description: 'What changes, in words' }),
  approvedBy: Type.Array(key('Node key that has signed the proposal')),
  needed: count('Number of approvals that are needed'),
  isApprovedHere: bool("Whether this node's operator has approved it"),
  expiresAtMs: count('When it leaves this list, in milliseconds since 1970'),
  notes: Type.Array(Type.String(), { description: 'Warnings to read before approving' }),
})

export const Proposals = registerNamedObjectSchema(
  'Proposals',
  'Proposed changes to members, policy, suspensions or labels',
  { proposals: Type.Array(Proposal) },
)

export const Suspensions = registerNamedObjectSchema(
  'Suspensions',
  'Suspended names, latest first',
  {
    suspensions: Type.Array(
      Type.Object({
        name: text('The name'),
        reason: text('The reason that the operators gave'),
        sinceMs: count('When it was proposed, in milliseconds since 1970'),
      }),
    ),
  },
)

const figures = {
  atMs: count('Milliseconds since 1970'),
  names: count('As in Counts'),
  certificates: count('As in Counts'),
  undecided: count('As in Counts'),
  sessions: count('As in Counts'),
  requests: count('As in Counts'),
  stored: count('Messages stored here or at other nodes since the start'),
  mailboxesPercentFull: percent('As in Mailboxes'),
  outboxPercentFull: percent('As in Outbox'),
  roundTripMs: orNull(count('As in MixnetWay')),
  packets: count('Packets to and from the mixnet in the last second'),
  cpuMs: count('CPU time since the start, in milliseconds'),
  memoryBytes: count('Memory of the process'),
}

export const Figures = registerNamedObjectSchema('Figures', 'Counts at one moment', figures)

export const History = registerNamedObjectSchema('History', 'Counts of the last hour', {
  everySeconds: count('Interval in seconds'),
  figures: Type.Array(Type.Object(figures)),
})

export const Name = registerNamedObjectSchema('Name', 'A name and its owner', {
  name: text('The name in lower case'),
  status: Type.Enum(['found', 'retired', 'pending', 'absent', 'unknown']),
  sequence: Type.Optional(count('Number of changes')),
  ownerKey: Type.Optional(key('Key of the owner')),
  issuedAt: Type.Optional(time('When the owner signed it')),
})

export const NameParams = Type.Object({
  name: Type.String({
    pattern: '^[A-Za-z0-9]+([-._][A-Za-z0-9]+)*$',
    maxLength: nameLengthLimit,
    description: 'The name',
  }),
})

/** The deeply read-only type of a response with this schema. */
export type ResponseOf<Schema extends TSchema> = DeepReadonly<Static<Schema>>

type DeepReadonly<Value> = Value extends readonly (infer Item)[]
  ? readonly DeepReadonly<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> | UndefinedIfOptional<Value, Key> }
    : Value

/** Allows an optional field to be present with the value `undefined`. */
type UndefinedIfOptional<Value, Key extends keyof Value> =
  object extends Pick<Value, Key> ? undefined : never
