/**
 * Generates content of every kind with seeded values, and states which right each one requires according to
 * docs/protocol/messages.md.
 */
import type { Content } from '../../client/messaging/content/content.js'
import { openPollText } from '../../client/messaging/conversations/open-poll.js'
import type { Message } from '../../client/messaging/events.js'
import { sequencerGoneReason } from '../../client/messaging/legacy/recreation-reasons.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { random } from './forger.js'
import type { SeededRandom } from './seeded-random.js'
import { dayMs, minuteMs } from './simulated-time.js'
import { trace } from './traces.js'

/**
 * The right that a sender needs for content to take effect.
 * - `member`: every member may send it.
 * - `author`: only the author of the message that it refers to may send it.
 * - `pair`: it is for direct conversations, and has no effect in a group.
 */
export type RequiredRight =
  'member' | 'rename' | 'timer' | 'manage' | 'admin' | 'author' | 'own-device' | 'pair' | 'nobody'

export interface ForgedContent {
  /** The contents to send, in this order. */
  readonly contents: readonly Content[]
  readonly needs: RequiredRight
  readonly traces: readonly string[]
  readonly isRelayed?: boolean
  /** True if the sender's own devices accept it even after the sender has left the group. */
  readonly outlastsMembership?: boolean
}

export interface ForgeryContext {
  readonly chance: SeededRandom
  readonly conversation: string
  readonly sender: string
  /** The sender's device key. */
  readonly deviceKey: Uint8Array
  /** Returns a unique text, by which the forgery can be recognised. */
  marker(): string
  /** A real message of the sender and one of another member, if the conversation has them. */
  readonly own: Message | undefined
  readonly foreign: Message | undefined
  /** The name of another member, and a registered name that is not a member if there is one. */
  readonly member: string
  readonly outsider: string
}

const offsetsMs = [0, 0, -minuteMs, -dayMs, -400 * dayMs, dayMs, 3_650 * dayMs] as const
const timerSeconds = [0, 60, 3_600, 86_400, 28 * 86_400] as const

/** Returns a time in the past, the present or the future. A random offset makes it recognisable in saved rows. */
function randomTime({ chance }: ForgeryContext): number {
  return Date.now() + (chance.pick(offsetsMs) ?? 0) - chance.below(10_000)
}

function randomLifetimeSetting(context: ForgeryContext) {
  return { seconds: context.chance.pick(timerSeconds) ?? 0, setAtMs: randomTime(context) }
}

function forgeText(context: ForgeryContext, text = context.marker()) {
  return { kind: 'text', id: random(16), text, sentAtMs: randomTime(context) } as const
}

function forgeEdit(context: ForgeryContext, of: Uint8Array) {
  return { ...forgeText(context), kind: 'edit', of, editedAtMs: Date.now() + 1 } as const
}

function forgeDeletion({ id, sender }: Message, writer?: string): Omit<ForgedContent, 'needs'> {
  const content = { kind: 'deletion', id: random(16), of: hexToBytes(id) } as const
  return {
    contents: [{ ...content, ...(writer && { writer }) }],
    traces: [trace.deletion(sender, id)],
  }
}

function withLabelTrace(needs: RequiredRight, label: string, content: Content): ForgedContent {
  return { needs, contents: [content], traces: [trace.label(label)] }
}

function withIdTrace(needs: RequiredRight, id: Uint8Array, content: Content): ForgedContent {
  return { needs, contents: [content], traces: [trace.id(bytesToHex(id))] }
}

/**
 * The generators of forged content, by name. A generator returns undefined if the conversation has no suitable message
 * to target.
 */
export const forgeries = {
  text(context) {
    const content = { ...forgeText(context), replyTo: random(16) }
    return {
      needs: 'member',
      contents: [content],
      traces: [trace.text(context.sender, content.text)],
    }
  },
  'text with a timer'(context) {
    const lifetime = randomLifetimeSetting(context)
    const traces = [trace.timer(lifetime.seconds, lifetime.setAtMs)]
    return {
      needs: 'timer',
      contents: [{ ...forgeText(context), lifetime }],
      traces,
      isRelayed: true,
    }
  },
  timer(context) {
    const lifetime = randomLifetimeSetting(context)
    const isKnown = context.chance.oneIn(2)
    const contents = [{ kind: 'lifetime', id: random(16), lifetime, isKnown } as const]
    const traces = [trace.timer(lifetime.seconds, lifetime.setAtMs)]
    return { needs: 'timer', contents, traces, isRelayed: true }
  },
  edit(context) {
    if (context.own === undefined) return undefined
    const edit = forgeEdit(context, hexToBytes(context.own.id))
    return { needs: 'author', contents: [edit], traces: [trace.text(context.sender, edit.text)] }
  },
  'edit of a foreign message'(context) {
    const { foreign } = context
    if (foreign === undefined) return undefined
    const edit = forgeEdit(context, hexToBytes(foreign.id))
    return { needs: 'nobody', contents: [edit], traces: [trace.text(foreign.sender, edit.text)] }
  },
  'edit of a poll'(context) {
    const poll = forgeText(context, openPollText(context.marker(), ['Yes', 'No']))
    const text = openPollText(context.marker(), ['No', 'Yes'])
    const edit = { ...forgeEdit(context, poll.id), text, editedAtMs: poll.sentAtMs + 1 }
    return { needs: 'nobody', contents: [poll, edit], traces: [trace.text(context.sender, text)] }
  },
  deletion: ({ own }) => own && { ...forgeDeletion(own), needs: 'author' },
  'deletion of a foreign message': ({ foreign }) =>
    foreign && { ...forgeDeletion(foreign), needs: 'nobody' },
  'deletion as an admin': ({ foreign }) =>
    foreign && { ...forgeDeletion(foreign, foreign.sender), needs: 'admin' },
  reaction(context) {
    const { foreign, sender } = context
    if (foreign === undefined) return undefined
    const [of, sentAtMs] = [hexToBytes(foreign.id), randomTime(context)]
    return {
      needs: 'member',
      contents: [
        { kind: 'reaction', id: random(16), writer: foreign.sender, of, emoji: '💩', sentAtMs },
      ],
      traces: [trace.reaction(sender, foreign.id, sentAtMs)],
    }
  },
  rename({ marker }) {
    const text = marker()
    const forged = withLabelTrace('rename', text, { kind: 'group-note', note: 'renamed', text })
    return { ...forged, isRelayed: true }
  },
  'overlong title'({ marker }) {
    const text = marker().padEnd(65, '!')
    return withLabelTrace('nobody', text, { kind: 'group-note', note: 'renamed', text })
  },
  link(context) {
    const [id, link] = [random(16), { secret: random(16), entry: 'anybody' } as const]
    const content = {
      kind: 'group-link',
      id,
      link,
      setAtMs: randomTime(context),
      former: [],
    } as const
    return { ...withIdTrace('manage', id, content), isRelayed: true }
  },
  recreate({ marker, chance }) {
    const [groupId, text] = [random(32), chance.oneIn(2) ? sequencerGoneReason : marker()]
    return withIdTrace('manage', groupId, { kind: 'group-note', note: 'recreated', text, groupId })
  },
  'announced removal': ({ conversation, sender, member: name }) => ({
    needs: 'manage',
    contents: [{ kind: 'group-note', note: 'removed', text: '', name }],
    traces: [trace.removal(conversation, sender, name)],
  }),
  'history note'({ marker }) {
    const text = marker()
    return withLabelTrace('member', text, { kind: 'history-note', note: 'messages-lost', text })
  },
  'direct address'({ marker }) {
    const [address, expiresAtMs] = [marker(), Date.now() + dayMs]
    return withLabelTrace('pair', address, { kind: 'direct-address', address, expiresAtMs })
  },
  profile(context) {
    const [id, picture, setAtMs] = [random(16), new Uint8Array(), randomTime(context)]
    return withIdTrace('pair', id, {
      kind: 'profile',
      id,
      displayName: 'Some One',
      picture,
      setAtMs,
    })
  },
  decision({ chance, member }) {
    const atMs = Date.now() - 1 - chance.below(1_000)
    const decided = chance.oneIn(2)
      ? ({ decision: 'cleared', name: '' } as const)
      : ({ decision: 'blocked', name: member } as const)
    const contents = [{ kind: 'decision', ...decided, atMs } as const]
    return { needs: 'own-device', contents, traces: [trace.decision(atMs)] }
  },
  'history transfer'() {
    const transfer = random(16)
    const where = { id: random(32), key: random(32), node: random(32) }
    const file = { ...where, size: 1, pieces: 1, type: 'application/gzip', name: '' }
    const part = { number: 1, file, messages: 1, allMessages: 1, isLast: true }
    return withIdTrace('own-device', transfer, { kind: 'history', transfer, step: 'part', ...part })
  },
  marks({ conversation }) {
    const [pinned, unset] = [
      { value: 1, setAtMs: Date.now() },
      { value: 0, setAtMs: 0 },
    ]
    const marks = { pinned, muted: unset, archived: unset, archivedUntilMs: 0 }
    return {
      needs: 'own-device',
      contents: [{ kind: 'marks', conversation, ...marks }],
      traces: [trace.pin(pinned.setAtMs)],
      isRelayed: true,
      outlastsMembership: true,
    }
  },
  'deletion for the user'({ conversation, member: writer }) {
    const id = random(16)
    const messages = [{ writer, id, noteAtMs: 0 }]
    const forged = withIdTrace('own-device', id, { kind: 'local-deletion', conversation, messages })
    return { ...forged, outlastsMembership: true }
  },
  'profile of a contact'() {
    const id = random(16)
    const profile = { id, displayName: 'Some One', picture: new Uint8Array(), setAtMs: Date.now() }
    const forged = withIdTrace('own-device', id, { kind: 'contact-profile', ...profile })
    return { ...forged, isRelayed: true }
  },
  // The remaining kinds leave no trace in saved rows. The ledger would still notice their effects: a non-member being
  // let in, or a false delivery state.
  'invented join request'(context) {
    const { outsider: name, deviceKey } = context
    const sentAtMs = randomTime(context)
    const contents = [{ kind: 'knock', id: random(16), name, deviceKey, sentAtMs } as const]
    return { needs: 'member', contents, traces: [] }
  },
  receipt({ foreign }) {
    const ids = [foreign ? hexToBytes(foreign.id) : random(16)]
    return {
      needs: 'member',
      contents: [{ kind: 'receipt', ids, knowsReactions: true }],
      traces: [],
    }
  },
  'text state'({ chance }) {
    const state = chance.pick(['held', 'refused', 'wanted'] as const) ?? 'held'
    return {
      needs: 'member',
      contents: [{ kind: 'text-state', state, ids: [random(16)] }],
      traces: [],
    }
  },
} as const satisfies Record<string, (context: ForgeryContext) => ForgedContent | undefined>

export type ForgeryName = keyof typeof forgeries

/** Returns one forgery of each kind that is possible in the given conversation. */
export function forgeOneOfEachKind(
  context: ForgeryContext,
): (ForgedContent & { readonly name: ForgeryName })[] {
  return (Object.keys(forgeries) as ForgeryName[]).flatMap((name) => {
    const forged: ForgedContent | undefined = forgeries[name](context)
    return forged ? [{ ...forged, name }] : []
  })
}
