/**
 * Encodes and decodes the content of an MLS application message: everything that the members of a group send to each
 * other.
 */

import {
  decodeCanonical,
  encode,
  expectLength,
  expectPrintableLine,
  expectTimestampMs,
} from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import {
  contentBytesMax,
  gapAnswerBytesMax,
  groupIdBytes,
  messageIdBytes,
  mixnetAddressLengthMax,
  ownerKeyBytes,
  receiptIdsMax,
  systemMessageLengthMax,
} from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import * as wire from '../../../proto/wire.js'
import type { ContentExtensions } from './content-extensions.js'
import { contentExtensionsFromWire, contentExtensionsToWire } from './content-extensions.js'
import { deviceLabelsFromWire } from './device-labels.js'
import {
  type GroupLinkContent,
  type JoinRequestContent,
  readGroupLink,
  readJoinRequestContent,
  writeGroupLink,
  writeJoinRequestContent,
} from './group-link-content.js'
import { type GroupPictureContent, groupPictureFromWire } from './group-picture.js'
import { type HistoryContent, readHistoryStep, writeHistoryStep } from './history-content.js'
import {
  type LifetimeContent,
  readLifetimeContent,
  writeLifetimeContent,
} from './message-lifetime.js'
import {
  type DeletionContent,
  deletionFromWire,
  type EditContent,
  editFromWire,
  editToWire,
  type ReactionContent,
  reactionFromWire,
  reactionToWire,
} from './message-updates.js'
import {
  contactProfileFromWire,
  expectConversation,
  localDeletionFromWire,
  marksFromWire,
  type OwnDeviceContent,
  readMessageList,
} from './own-device-content.js'
import { type ProfileContent, profileFromWire, profileToWire } from './profile.js'
import { expectMessageId, malformedError } from './read-fields.js'
import { expectShowableText } from './showable.js'
import type { SyncContent } from './sync-content.js'
import { gapAnswerFromWire, gapAnswerToWire, isGapAnswer } from './sync-content.js'
import { type TextContent, textContentFromWire, textContentToWire } from './text-content.js'

export type {
  DeletionContent,
  EditContent,
  GroupLinkContent,
  HistoryContent,
  JoinRequestContent,
  LifetimeContent,
  ProfileContent,
  ReactionContent,
  TextContent,
}

export interface ReceiptContent {
  readonly kind: 'receipt'
  /** The distinct ids of the 1 to 64 messages that this receipt confirms. */
  readonly ids: readonly Uint8Array[]
  /** Whether the sender's client supports reactions, edits, deletions, lifetimes and attachments. */
  readonly knowsReactions: boolean
}

/** Announces the mixnet address at which the sending device can be reached without a node, for direct mode. */
export interface DirectAddressContent {
  readonly kind: 'direct-address'
  /** The mixnet address. An empty string withdraws the previous one. */
  readonly address: string
  /** When the address expires, in ms since 1970. It is 0 if the address is empty. */
  readonly expiresAtMs: number
}

export type GroupNoteContent =
  /** The group was renamed. `text` is the new title, in one line. */
  | { readonly kind: 'group-note'; readonly note: 'renamed'; readonly text: string }
  /**
   * The sender's name leaves the group, and asks another member to remove its devices. `text` is one line, and may be
   * empty.
   */
  | { readonly kind: 'group-note'; readonly note: 'left'; readonly text: string }
  /** The sender removes `name`: members stop sending to it before the commit arrives. */
  | {
      readonly kind: 'group-note'
      readonly note: 'removed'
      readonly text: string
      readonly name: string
    }
  /** The conversation continues in another group. `text` gives the reason in one line, and may be empty. */
  | {
      readonly kind: 'group-note'
      readonly note: 'recreated'
      readonly text: string
      /** The id of the new group: 32 bytes. */
      readonly groupId: Uint8Array
      /** Set if the sender only passes on what another name has done. */
      readonly isReported?: true
    }

/**
 * Reports that the sender's device lacks earlier messages, so that the other members do not wait for a reply to them.
 */
export interface HistoryNoteContent {
  readonly kind: 'history-note'
  readonly note: 'messages-lost' | 'joined-later'
  /** An explanation in one line, which may be empty. */
  readonly text: string
}

/** Tells the author of messages what happened to them at a recipient that does not show them. */
export type TextStateContent =
  /**
   * `held`: the recipient's user has not accepted the author. `refused`: the recipient's client cannot show the
   * messages. `ids` lists 1 to 64 distinct messages.
   */
  | {
      readonly kind: 'text-state'
      readonly state: 'held' | 'refused'
      readonly ids: readonly Uint8Array[]
    }
  /**
   * The recipient's user has accepted the author, who can now resend all held messages. `ids` lists up to 64 distinct
   * messages that this device lacks, although another device of its name may have them.
   */
  | { readonly kind: 'text-state'; readonly state: 'wanted'; readonly ids: readonly Uint8Array[] }

/** The user's decision about a contact or a conversation. It is sent only to the user's other devices. */
export interface DecisionContent {
  readonly kind: 'decision'
  /**
   * - `accepted`, `deleted`: the user has accepted or dismissed a message request.
   * - `undecided`: the user has not answered the request yet. This is sent to a device that has just joined.
   * - `cleared`: the user has deleted an accepted conversation, with all its messages.
   */
  readonly decision: 'accepted' | 'deleted' | 'blocked' | 'unblocked' | 'undecided' | 'cleared'
  /**
   * The name of the contact. If it is empty, `accepted`, `undecided` and `cleared` refer to the group in which this
   * content is sent.
   */
  readonly name: string
  /**
   * The time of the decision, in ms since 1970. For `deleted` and `cleared`, it is the arrival time of the last deleted
   * message.
   */
  readonly atMs: number
  /** In a snapshot, the trusted owner key of a blocked name. A device cannot look that up once the name is retired. */
  readonly pinnedKey?: Uint8Array
}

export type Content = ContentBody & ContentExtensions

type ContentBody =
  | SyncContent
  | TextContent
  | ReceiptContent
  | DirectAddressContent
  | GroupNoteContent
  | HistoryNoteContent
  | TextStateContent
  | DecisionContent
  | ReactionContent
  | EditContent
  | DeletionContent
  | HistoryContent
  | ProfileContent
  | LifetimeContent
  | GroupLinkContent
  | GroupPictureContent
  | JoinRequestContent
  | OwnDeviceContent

const groupNotes = [undefined, 'renamed', 'recreated', 'left', 'removed'] as const
const historyNotes = [undefined, 'messages-lost', 'joined-later'] as const
const textStates = [undefined, 'held', 'wanted', 'refused'] as const
const decisions = [
  ...([undefined, 'accepted', 'deleted', 'blocked', 'unblocked', 'undecided'] as const),
  'cleared',
] as const
const groupDecisions: readonly (string | undefined)[] = ['accepted', 'undecided', 'cleared']

/**
 * Encodes a content for the wire.
 * @throws RefusedError if `decodeContent` would refuse the content
 */
export function encodeContent(content: Content): Uint8Array {
  const bytes = encode(wire.Content, {
    ...toWire(content),
    extensions: contentExtensionsToWire(content),
  })
  decodeContent(bytes)
  return bytes
}

function toWire(content: Content): wire.Content.$Properties {
  switch (content.kind) {
    case 'text':
      return { text: textContentToWire(content) }
    case 'receipt':
      return {
        receipt: { ids: [...content.ids], ...(content.knowsReactions ? { read: true } : {}) },
      }
    case 'direct-address':
      return { directAddress: { address: content.address, expiresAtMs: content.expiresAtMs } }
    case 'group-note': {
      const { note, text } = content
      const successor =
        note === 'recreated'
          ? { groupId: content.groupId, ...(content.isReported && { isReported: true }) }
          : {}
      const name = note === 'removed' ? { name: content.name } : {}
      return { groupNote: { kind: groupNotes.indexOf(note), text, ...successor, ...name } }
    }
    case 'history-note':
      return { historyNote: { kind: historyNotes.indexOf(content.note), text: content.text } }
    case 'text-state': {
      const { state, ids } = content
      return { textState: { state: textStates.indexOf(state), ids: [...ids] } }
    }
    case 'decision': {
      const { decision, name, atMs, pinnedKey } = content
      return {
        decision: {
          decision: decisions.indexOf(decision),
          name,
          atMs,
          ...(pinnedKey && { pinnedKey }),
        },
      }
    }
    case 'reaction':
      return { reaction: reactionToWire(content) }
    case 'edit':
      return { edit: editToWire(content) }
    case 'deletion':
      return {
        deletion: {
          id: content.id,
          text: content.of,
          ...(content.writer && { writer: content.writer }),
        },
      }
    case 'history':
      return { history: writeHistoryStep(content) }
    case 'profile':
      return { profile: profileToWire(content) }
    case 'lifetime':
      return { lifetime: writeLifetimeContent(content) }
    case 'group-link':
      return { groupLink: writeGroupLink(content) }
    case 'knock':
      return { knock: writeJoinRequestContent(content) }
    case 'local-deletion':
      return { localDeletion: { ...content, messages: [...content.messages] } }
    case 'gap-request':
      return { gapRequest: content }
    case 'gap-answer':
      return { gapAnswer: gapAnswerToWire(content) }
    case 'unread-list':
      return { unreadList: { ...content, messages: [...content.messages] } }
    case 'group-picture':
      return { groupPicture: content }
    case 'device-labels':
      return { deviceLabels: { labels: [...content.labels] } }
    case 'marks':
      return { marks: content }
    case 'contact-profile':
      return { contactProfile: profileToWire({ ...content, kind: 'profile' }) }
  }
}

/**
 * Decodes and validates a content.
 * @throws RefusedError `malformed` or `oversized`
 */
export function decodeContent(bytes: Uint8Array): Content {
  const bytesMax = isGapAnswer(bytes) ? gapAnswerBytesMax : contentBytesMax
  const message = decodeCanonical(wire.Content, bytes, bytesMax, 'Content')
  const body = bodyFromWire(message)
  const lifetime = 'lifetime' in body ? body.lifetime : undefined
  return { ...body, ...contentExtensionsFromWire(message.extensions, lifetime) }
}

/** Returns a content as a client without extensions can decode it. That is the same object if it has none. */
export function withoutExtensions(content: Content): Content {
  const { position, report, titleVersion, settingSignature, ...plain } = content
  if ('lifetime' in plain && plain.lifetime?.isUnverified) {
    const { seconds, setAtMs } = plain.lifetime
    return { ...plain, lifetime: { seconds, setAtMs } }
  }
  return position || report || titleVersion || settingSignature ? plain : content
}

/** Returns the decoded content, or the reason why it is refused. */
export function tryDecodeContent(bytes: Uint8Array): Content | string {
  try {
    return decodeContent(bytes)
  } catch (error) {
    if (error instanceof RefusedError) return error.message
    throw error
  }
}

function bodyFromWire(message: wire.Content.$Properties): ContentBody {
  if (message.gapRequest)
    return { kind: 'gap-request', isKeyReused: !!message.gapRequest.isKeyReused }
  if (message.gapAnswer) return gapAnswerFromWire(message.gapAnswer)
  if (message.unreadList)
    return {
      kind: 'unread-list',
      messages: readMessageList(message.unreadList.messages, 'Unread list'),
      ...(message.unreadList.conversation && {
        conversation: expectConversation(message.unreadList),
      }),
    }
  if (message.text) return textContentFromWire(message.text)
  if (message.receipt) return receiptFromWire(message.receipt)
  if (message.directAddress) return readDirectAddress(message.directAddress)
  if (message.groupNote) return readGroupNote(message.groupNote)
  if (message.historyNote) return readHistoryNote(message.historyNote)
  if (message.textState) return readTextState(message.textState)
  if (message.decision) return decisionFromWire(message.decision)
  if (message.reaction) return reactionFromWire(message.reaction)
  if (message.edit) return editFromWire(message.edit)
  if (message.deletion) return deletionFromWire(message.deletion)
  if (message.history) return readHistoryStep(message.history)
  if (message.profile) return profileFromWire(message.profile)
  if (message.lifetime) return readLifetimeContent(message.lifetime)
  if (message.groupLink) return readGroupLink(message.groupLink)
  if (message.knock) return readJoinRequestContent(message.knock)
  if (message.localDeletion) return localDeletionFromWire(message.localDeletion)
  if (message.groupPicture) return groupPictureFromWire(message.groupPicture)
  if (message.deviceLabels) return deviceLabelsFromWire(message.deviceLabels)
  if (message.marks) return marksFromWire(message.marks)
  if (message.contactProfile) return contactProfileFromWire(message.contactProfile)
  throw malformedError('Content: of no kind that is known.')
}

/** Returns the id of a message or an edit that `decodeContent` refuses, if at least the id can be read. */
export function readRefusedMessageId(bytes: Uint8Array): Uint8Array | undefined {
  try {
    const { text, edit } = wire.Content.decode(bytes)
    const id = text?.id ?? edit?.id
    return id?.length === messageIdBytes ? id : undefined
  } catch {
    return undefined
  }
}

function receiptFromWire(receipt: wire.ReceiptContent.$Properties): ReceiptContent {
  const ids = expectMessageIds(receipt.ids, 'Receipt')
  return { kind: 'receipt', ids, knowsReactions: receipt.read ?? false }
}

function readTextState({ state, ids }: wire.TextStateContent.$Properties): TextStateContent {
  const what = textStates[state ?? 0]
  if (what === undefined) throw malformedError('Text state: of no known kind.')
  const wantsAll = what === 'wanted' && (ids ?? []).length === 0
  return {
    kind: 'text-state',
    state: what,
    ids: wantsAll ? [] : expectMessageIds(ids, 'Text state'),
  }
}

/**
 * Reads a list of message ids.
 * @throws RefusedError unless there are 1 to 64 distinct ids
 */
function expectMessageIds(
  listed: readonly Uint8Array[] | null | undefined,
  what: string,
): Uint8Array[] {
  const ids = (listed ?? []).map((id) => expectMessageId(id, what))
  if (ids.length === 0 || ids.length > receiptIdsMax) {
    throw malformedError(`${what}: of ${ids.length} messages, not 1 to ${receiptIdsMax}.`)
  }
  if (new Set(ids.map((id) => id.join())).size < ids.length) {
    throw malformedError(`${what}: of one message twice.`)
  }
  return ids
}

function readDirectAddress(message: wire.DirectAddressContent.$Properties): DirectAddressContent {
  const address = expectPrintableLine(
    message.address ?? '',
    mixnetAddressLengthMax,
    'Direct address',
  )
  const expiresAtMs = expectTimestampMs(message.expiresAtMs, 'Direct address until')
  if ((address === '') !== (expiresAtMs === 0)) {
    throw malformedError('Direct address: neither given until a time nor taken back.')
  }
  return { kind: 'direct-address', address, expiresAtMs }
}

function readGroupNote(message: wire.GroupNoteContent.$Properties): GroupNoteContent {
  const note = groupNotes[message.kind ?? 0]
  const text = expectShowableText(message.text ?? '', systemMessageLengthMax, 'line', 'Group note')
  const groupId = message.groupId ?? new Uint8Array()
  const name = message.name ?? ''
  if (note !== 'removed' && name !== '')
    throw malformedError('Group note: only a removal has a name.')
  if (note === 'recreated') {
    expectLength(groupId, groupIdBytes, 'Group')
    return {
      kind: 'group-note',
      note,
      text,
      groupId,
      ...(message.isReported && { isReported: true }),
    }
  }
  if (note === undefined || groupId.length > 0 || message.isReported)
    throw malformedError('Group note: of no known kind.')
  if (note === 'removed') return { kind: 'group-note', note, text, name: expectNormalName(name) }
  return { kind: 'group-note', note, text }
}

function readHistoryNote(message: wire.HistoryNoteContent.$Properties): HistoryNoteContent {
  const note = historyNotes[message.kind ?? 0]
  if (note === undefined) throw malformedError('History note: of no known kind.')
  const text = expectShowableText(
    message.text ?? '',
    systemMessageLengthMax,
    'line',
    'History note',
  )
  return { kind: 'history-note', note, text }
}

function decisionFromWire({
  decision,
  name,
  atMs,
  pinnedKey,
}: wire.DecisionContent.$Properties): DecisionContent {
  const what = decisions[decision ?? 0]
  if (what === undefined) throw malformedError('Decision: of no known kind.')
  const isAboutGroup = groupDecisions.includes(what) && (name ?? '') === ''
  return {
    kind: 'decision',
    decision: what,
    name: isAboutGroup ? '' : expectNormalName(name ?? ''),
    atMs: expectTimestampMs(atMs, 'Decided at'),
    ...(pinnedKey?.length && { pinnedKey: expectLength(pinnedKey, ownerKeyBytes, 'Pinned key') }),
  }
}
