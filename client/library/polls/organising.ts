/** What polls and passes have in common: by which device a name asks members, and how a new one begins. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { dayOf } from '../../../proto/basics/days.js'
import { RefusedError } from '../../../proto/errors.js'
import { loginKeys, type Registration } from '../../../proto/names/registration.js'
import {
  decodePollFile,
  decodePollHead,
  type PollHeadContent,
} from '../../../proto/polls/poll-file.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import { lookup } from '../../core/names/lookup.js'
import { type BegunPoll, beginPoll, type HeadWishes } from '../../core/polls/create-poll.js'
import type { Keys } from '../../core/ports.js'
import type { Deadline } from '../../core/waiting.js'
import type { PollDraftRow } from '../../messaging/store/message-store.js'
import type { PollRows } from './poll-rows.js'

export interface Organising {
  readonly context: Context
  /** Ours. */
  readonly name: string
  readonly keys: Pick<Keys, 'signer'>
  readonly rows: PollRows
}

export function draftKeyOf(kind: PollHeadContent['kind']): string {
  return `new ${kind}`
}

/** It begins today. */
export interface NewHead extends Omit<HeadWishes, 'firstDay' | 'lastDay'> {
  /** Undefined: so many days after the first one. */
  readonly lastDay?: number | undefined
  readonly furtherDays: number
}

/**
 * The head of a new poll, kept until its file is finished: members count heads, so one that was interrupted goes on, also after midnight.
 * @throws ClientError `invalid-input`, `not-owner`, `unknown-name`
 */
export async function beginHead(
  parts: Organising,
  wished: NewHead,
  deadline: Deadline,
): Promise<BegunPoll> {
  const { furtherDays, ...wishes } = wished
  const { context, name, rows } = parts
  const key = draftKeyOf(wishes.kind)
  const device = await anyDevice(parts, deadline)
  if (device === undefined) {
    throw new ClientError('not-owner', `This device has not been added to '${name}'.`)
  }
  const today = dayOf(context.federation.timeMs)
  const daysFrom = (firstDay: number) => {
    return { firstDay, lastDay: wishes.lastDay ?? firstDay + furtherDays }
  }
  const kept = await rows.draft(key)
  if (kept !== undefined) {
    const head = decodePollHead(kept.head)
    const isSame = essenceOf(head) === essenceOf({ ...wishes, ...daysFrom(head.firstDay) })
    // Members take no earlier one.
    const isNew = head.firstDay >= today - 1
    const isOfEpoch = head.epoch === context.federation.newest.epoch
    if (isSame && isNew && isOfEpoch && equalBytes(head.device, device.publicKey))
      return begunPoll(rows, kept)
  }
  const signed = asInvalid(() => beginPoll(context, { ...wishes, ...daysFrom(today) }, device))
  const put = { key, head: signed.head.bytes, signature: signed.signature }
  await rows.commit([{ table: 'pollDrafts', put }])
  return begunPoll(rows, put)
}

function begunPoll(rows: PollRows, draft: PollDraftRow): BegunPoll {
  return {
    head: decodePollHead(draft.head),
    signature: draft.signature,
    file: draft.file && decodePollFile(draft.file),
    async onFile({ bytes: file }) {
      await rows.commit([{ table: 'pollDrafts', put: { ...draft, file } }])
    },
  }
}

function essenceOf(one: HeadWishes): string {
  const { organiser, question, choices, firstDay, lastDay, ageDays, kind } = one
  return JSON.stringify([organiser, question, choices, firstDay, lastDay, ageDays, kind])
}

/** The device that the name lists first: it alone draws, since two would divide the members. Undefined: it is not here. */
export async function firstDevice(
  parts: Omit<Organising, 'rows'>,
  deadline: Deadline,
): Promise<Signer | undefined> {
  const [first] = loginKeys(await ownRegistration(parts, deadline))
  return first && parts.keys.signer(first)
}

async function anyDevice(parts: Organising, deadline: Deadline): Promise<Signer | undefined> {
  for (const key of loginKeys(await ownRegistration(parts, deadline))) {
    const signer = await parts.keys.signer(key)
    if (signer !== undefined) return signer
  }
  return undefined
}

/** Looks up the newest registration of the active name. @throws ClientError `unknown-name` */
export async function ownRegistration(
  { context, name }: Pick<Organising, 'context' | 'name'>,
  deadline: Deadline,
): Promise<Registration> {
  const found = await lookup(context, name, deadline)
  if (found.status === 'held') return found.certificate.registration
  throw new ClientError('unknown-name', { code: 'name-not-registered', name })
}

/** Runs a check of proto on what a user has given. @throws ClientError `invalid-input` */
export function asInvalid<Value>(read: () => Value): Value {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-input', error.message)
    throw error
  }
}
