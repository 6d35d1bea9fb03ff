/**
 * The steps that polls and passes share: choosing the device that signs requests to members, and starting a new poll or
 * service.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../../proto/basics/days.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import {
  decodePollFile,
  decodePollHead,
  type PollHeadContent,
} from '../../../proto/polls/poll-file.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { lookup } from '../../core/names/lookup.js'
import {
  createSignedPollHead,
  type PendingPoll,
  type PollHeadOptions,
} from '../../core/polls/create-poll.js'
import type { Keys } from '../../core/ports.js'
import type { PollDraftRow } from '../../messaging/store/rows/poll-rows.js'
import type { PollRows } from './poll-rows.js'

export interface PollIdentity {
  readonly context: Context
  /** The active name. */
  readonly name: string
  readonly keys: Pick<Keys, 'signer'>
  readonly rows: PollRows
}

export function draftRowKeyOf(kind: PollHeadContent['kind']): string {
  return `new ${kind}`
}

/** The content of the head of a new poll or service, whose first day is today. */
export interface NewHeadOptions extends Omit<PollHeadOptions, 'firstDay' | 'lastDay'> {
  /** The last day. If undefined, it is `furtherDays` after the first one. */
  readonly lastDay?: number | undefined
  readonly furtherDays: number
}

/**
 * Signs the head of a new poll, and stores it until the poll's file is finished. Members count heads against a name's
 * monthly limit, so an interrupted creation reuses its stored head, even after midnight.
 * @throws ClientError `invalid-input`, `not-owner`, `unknown-name`
 */
export async function startOrResumePoll(
  parts: PollIdentity,
  options: NewHeadOptions,
  deadline: Deadline,
): Promise<PendingPoll> {
  const { furtherDays, ...content } = options
  const { context, name, rows } = parts
  const key = draftRowKeyOf(content.kind)
  const device = await anyDeviceSigner(parts, deadline)
  if (device === undefined) {
    throw new ClientError('not-owner', `This device has not been added to '${name}'.`)
  }
  const today = utcDayNumberOf(context.federation.timeMs)
  const daysFrom = (firstDay: number) => {
    return { firstDay, lastDay: content.lastDay ?? firstDay + furtherDays }
  }
  const storedDraft = await rows.draft(key)
  if (storedDraft !== undefined) {
    const head = decodePollHead(storedDraft.head)
    const isSame =
      serializeHeadForComparison(head) ===
      serializeHeadForComparison({ ...content, ...daysFrom(head.firstDay) })
    // Members accept no head whose first day is before yesterday.
    const isRecent = head.firstDay >= today - 1
    const isCurrentEpoch = head.epoch === context.federation.newest.epoch
    if (isSame && isRecent && isCurrentEpoch && equalBytes(head.device, device.publicKey))
      return pendingPollFromDraft(rows, storedDraft)
  }
  const signed = asInvalidInput(() =>
    createSignedPollHead(context, { ...content, ...daysFrom(today) }, device),
  )
  const put = { key, head: signed.head.bytes, signature: signed.signature }
  await rows.commit([{ table: 'pollDrafts', put }])
  return pendingPollFromDraft(rows, put)
}

function pendingPollFromDraft(rows: PollRows, draft: PollDraftRow): PendingPoll {
  return {
    head: decodePollHead(draft.head),
    signature: draft.signature,
    file: draft.file && decodePollFile(draft.file),
    async onFile({ bytes: file }) {
      await rows.commit([{ table: 'pollDrafts', put: { ...draft, file } }])
    },
  }
}

function serializeHeadForComparison(head: PollHeadOptions): string {
  const { organiser, question, choices, firstDay, lastDay, ageDays, kind } = head
  return JSON.stringify([organiser, question, choices, firstDay, lastDay, ageDays, kind])
}

/**
 * Returns the signer of the name's first device, or undefined if that is another device. Only the first device obtains
 * tickets, because two would split the members, and neither would get a quorum.
 */
export async function firstDeviceSigner(
  parts: Omit<PollIdentity, 'rows'>,
  deadline: Deadline,
): Promise<Signer | undefined> {
  const [first] = keysAllowedToLogIn(await lookUpOwnRegistration(parts, deadline))
  return first && parts.keys.signer(first)
}

async function anyDeviceSigner(
  parts: PollIdentity,
  deadline: Deadline,
): Promise<Signer | undefined> {
  for (const key of keysAllowedToLogIn(await lookUpOwnRegistration(parts, deadline))) {
    const signer = await parts.keys.signer(key)
    if (signer !== undefined) return signer
  }
  return undefined
}

/** Looks up the newest registration of the active name. @throws ClientError `unknown-name` */
export async function lookUpOwnRegistration(
  { context, name }: Pick<PollIdentity, 'context' | 'name'>,
  deadline: Deadline,
): Promise<Registration> {
  const found = await lookup(context, name, deadline)
  if (found.status === 'held') return found.certificate.registration
  throw new ClientError('unknown-name', { code: 'name-not-registered', name })
}
