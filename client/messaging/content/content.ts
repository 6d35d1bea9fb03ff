/** What members of a group say to each other: the content of an MLS application message. */
import { decodeExact, encode, expectLength, expectLine, expectTime } from '../../../proto/codec.js'
import {
  contentBytesMax,
  groupIdBytes,
  messageIdBytes,
  mixnetAddressLengthMax,
  noteLengthMax,
  receiptIdsMax,
} from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import * as wire from '../../../proto/wire.js'
import {
  type DeletionContent,
  type EditContent,
  type ReactionContent,
  readDeletion,
  readEdit,
  readReaction,
  writeEdit,
  writeReaction,
} from './amendments.js'
import {
  type GroupLinkContent,
  type KnockContent,
  readGroupLink,
  readKnock,
  writeGroupLink,
  writeKnock,
} from './group-door.js'
import { type HistoryContent, readHistoryStep, writeHistoryStep } from './history-content.js'
import { type ProfileContent, readProfile, writeProfile } from './profile.js'
import { malformed, readId } from './read-fields.js'
import { expectShowable } from './showable.js'
import { readText, type TextContent, writeText } from './text-content.js'
import { type LifetimeContent, readLifetimeContent, writeLifetimeContent } from './text-lifetime.js'

export type {
  DeletionContent,
  EditContent,
  GroupLinkContent,
  HistoryContent,
  KnockContent,
  LifetimeContent,
  ProfileContent,
  ReactionContent,
  TextContent,
}

export interface ReceiptContent {
  readonly kind: 'receipt'
  /** Of 1 to 64 texts, each once. */
  readonly ids: readonly Uint8Array[]
  /** The sender's program knows reactions, edits, deletions, lifetimes and texts with files. */
  readonly knowsReactions: boolean
}

/** Where this device can be reached without a node between, for direct mode. */
export interface DirectAddressContent {
  readonly kind: 'direct-address'
  /** Of the mixnet; empty: the one given before is not to be used any more. */
  readonly address: string
  /** Ms since 1970; 0 with an empty address. */
  readonly expiresAtMs: number
}

export type GroupNoteContent =
  /** The group is called otherwise from now on; one line. */
  | { readonly kind: 'group-note'; readonly note: 'renamed'; readonly text: string }
  /** The sender's name leaves; another member is asked to remove its devices. One line, may be empty. */
  | { readonly kind: 'group-note'; readonly note: 'left'; readonly text: string }
  /** The sender removes `name`: members stop sending to it before the commit arrives. */
  | {
      readonly kind: 'group-note'
      readonly note: 'removed'
      readonly text: string
      readonly name: string
    }
  /** The conversation goes on in another group, for the reason in the text (one line, may be empty). */
  | {
      readonly kind: 'group-note'
      readonly note: 'recreated'
      readonly text: string
      /** 32 bytes. */
      readonly groupId: Uint8Array
    }

/** What the sender's device lacks, so that others do not wait for an answer. */
export interface HistoryNoteContent {
  readonly kind: 'history-note'
  readonly note: 'messages-lost' | 'joined-later'
  /** One line, may be empty. */
  readonly text: string
}

/** What became of texts that the sender of this does not show. */
export type TextStateContent =
  /**
   * held: its user has not accepted whoever wrote them; refused: its program cannot show them. Ids of 1 to 64 texts, each once.
   */
  | {
      readonly kind: 'text-state'
      readonly state: 'held' | 'refused'
      readonly ids: readonly Uint8Array[]
    }
  /**
   * Its user has accepted whoever wrote them: all that were held can be sent again. Ids of up to 64 that this device lacks,
   * each once: another device of its name may have them.
   */
  | { readonly kind: 'text-state'; readonly state: 'wanted'; readonly ids: readonly Uint8Array[] }

/** What a user has decided about somebody who writes to him: for his other devices, and nobody else. */
export interface DecisionContent {
  readonly kind: 'decision'
  /**
   * accepted, deleted: the conversation that somebody began; undecided: nothing yet, for a device that has just come in;
   * cleared: a conversation that the user had accepted, with all that was said.
   */
  readonly decision: 'accepted' | 'deleted' | 'blocked' | 'unblocked' | 'undecided' | 'cleared'
  /** Of a contact. Empty: accepted, undecided and cleared are about the group in which this is said. */
  readonly name: string
  /** Ms since 1970. Of deleted and cleared: when the last text came that is deleted. */
  readonly atMs: number
}

export type Content =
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
  | KnockContent

const groupNotes = [undefined, 'renamed', 'recreated', 'left', 'removed'] as const
const historyNotes = [undefined, 'messages-lost', 'joined-later'] as const
const textStates = [undefined, 'held', 'wanted', 'refused'] as const
const decisions = [
  ...([undefined, 'accepted', 'deleted', 'blocked', 'unblocked', 'undecided'] as const),
  'cleared',
] as const
const decisionsOfGroups: readonly (string | undefined)[] = ['accepted', 'undecided', 'cleared']

/** @throws RefusedError for a content that `decodeContent` would refuse */
export function encodeContent(content: Content): Uint8Array {
  const bytes = encode(wire.Content, toWire(content))
  decodeContent(bytes)
  return bytes
}

function toWire(content: Content): wire.Content.$Properties {
  switch (content.kind) {
    case 'text':
      return { text: writeText(content) }
    case 'receipt':
      return {
        receipt: { ids: [...content.ids], ...(content.knowsReactions ? { read: true } : {}) },
      }
    case 'direct-address':
      return { directAddress: { address: content.address, expiresAtMs: content.expiresAtMs } }
    case 'group-note': {
      const { note, text } = content
      const groupId = note === 'recreated' ? { groupId: content.groupId } : {}
      const name = note === 'removed' ? { name: content.name } : {}
      return { groupNote: { kind: groupNotes.indexOf(note), text, ...groupId, ...name } }
    }
    case 'history-note':
      return { historyNote: { kind: historyNotes.indexOf(content.note), text: content.text } }
    case 'text-state': {
      const { state, ids } = content
      return { textState: { state: textStates.indexOf(state), ids: [...ids] } }
    }
    case 'decision': {
      const { decision, name, atMs } = content
      return { decision: { decision: decisions.indexOf(decision), name, atMs } }
    }
    case 'reaction':
      return { reaction: writeReaction(content) }
    case 'edit':
      return { edit: writeEdit(content) }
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
      return { profile: writeProfile(content) }
    case 'lifetime':
      return { lifetime: writeLifetimeContent(content) }
    case 'group-link':
      return { groupLink: writeGroupLink(content) }
    case 'knock':
      return { knock: writeKnock(content) }
  }
}

/** @throws RefusedError `malformed` or `oversized` */
export function decodeContent(bytes: Uint8Array): Content {
  const message = decodeExact(wire.Content, bytes, contentBytesMax, 'Content')
  if (message.text) return readText(message.text)
  if (message.receipt) return readReceipt(message.receipt)
  if (message.directAddress) return readDirectAddress(message.directAddress)
  if (message.groupNote) return readGroupNote(message.groupNote)
  if (message.historyNote) return readHistoryNote(message.historyNote)
  if (message.textState) return readTextState(message.textState)
  if (message.decision) return readDecision(message.decision)
  if (message.reaction) return readReaction(message.reaction)
  if (message.edit) return readEdit(message.edit)
  if (message.deletion) return readDeletion(message.deletion)
  if (message.history) return readHistoryStep(message.history)
  if (message.profile) return readProfile(message.profile)
  if (message.lifetime) return readLifetimeContent(message.lifetime)
  if (message.groupLink) return readGroupLink(message.groupLink)
  if (message.knock) return readKnock(message.knock)
  throw malformed('Content: of no kind that is known.')
}

/** The id of a text or an edit that `decodeContent` refuses, if that much can be read. */
export function refusedTextId(bytes: Uint8Array): Uint8Array | undefined {
  try {
    const { text, edit } = wire.Content.decode(bytes)
    const id = text?.id ?? edit?.id
    return id?.length === messageIdBytes ? id : undefined
  } catch {
    return undefined
  }
}

function readReceipt(receipt: wire.ReceiptContent.$Properties): ReceiptContent {
  const ids = readIds(receipt.ids, 'Receipt')
  return { kind: 'receipt', ids, knowsReactions: receipt.read ?? false }
}

function readTextState({ state, ids }: wire.TextStateContent.$Properties): TextStateContent {
  const what = textStates[state ?? 0]
  if (what === undefined) throw malformed('Text state: of no known kind.')
  const isOfAll = what === 'wanted' && (ids ?? []).length === 0
  return { kind: 'text-state', state: what, ids: isOfAll ? [] : readIds(ids, 'Text state') }
}

/** @throws RefusedError unless they are 1 to 64, each once */
function readIds(listed: readonly Uint8Array[] | null | undefined, what: string): Uint8Array[] {
  const ids = (listed ?? []).map((id) => readId(id, what))
  if (ids.length === 0 || ids.length > receiptIdsMax) {
    throw malformed(`${what}: of ${ids.length} messages, not 1 to ${receiptIdsMax}.`)
  }
  if (new Set(ids.map((id) => id.join())).size < ids.length) {
    throw malformed(`${what}: of one message twice.`)
  }
  return ids
}

function readDirectAddress(message: wire.DirectAddressContent.$Properties): DirectAddressContent {
  const address = expectLine(message.address ?? '', mixnetAddressLengthMax, 'Direct address')
  const expiresAtMs = expectTime(message.expiresAtMs, 'Direct address until')
  if ((address === '') !== (expiresAtMs === 0)) {
    throw malformed('Direct address: neither given until a time nor taken back.')
  }
  return { kind: 'direct-address', address, expiresAtMs }
}

function readGroupNote(message: wire.GroupNoteContent.$Properties): GroupNoteContent {
  const note = groupNotes[message.kind ?? 0]
  const text = expectShowable(message.text ?? '', noteLengthMax, 'line', 'Group note')
  const groupId = message.groupId ?? new Uint8Array()
  const name = message.name ?? ''
  if (note !== 'removed' && name !== '') throw malformed('Group note: only a removal has a name.')
  if (note === 'recreated') {
    return { kind: 'group-note', note, text, groupId: expectLength(groupId, groupIdBytes, 'Group') }
  }
  if (note === undefined || groupId.length > 0) throw malformed('Group note: of no known kind.')
  if (note === 'removed') return { kind: 'group-note', note, text, name: expectNormalName(name) }
  return { kind: 'group-note', note, text }
}

function readHistoryNote(message: wire.HistoryNoteContent.$Properties): HistoryNoteContent {
  const note = historyNotes[message.kind ?? 0]
  if (note === undefined) throw malformed('History note: of no known kind.')
  const text = expectShowable(message.text ?? '', noteLengthMax, 'line', 'History note')
  return { kind: 'history-note', note, text }
}

function readDecision({ decision, name, atMs }: wire.DecisionContent.$Properties): DecisionContent {
  const what = decisions[decision ?? 0]
  if (what === undefined) throw malformed('Decision: of no known kind.')
  const isOfGroup = decisionsOfGroups.includes(what) && (name ?? '') === ''
  return {
    kind: 'decision',
    decision: what,
    name: isOfGroup ? '' : expectNormalName(name ?? ''),
    atMs: expectTime(atMs, 'Decided at'),
  }
}
