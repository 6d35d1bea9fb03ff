/** Creates services and obtains passes. It is loaded on first use, because the BLS code that it needs is large. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { dayMs, formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import { passDaysMax, pollFileBytesMax, questionLengthMax } from '../../../proto/limits.js'
import { type Manifest, manifestAtEpoch } from '../../../proto/members/manifest.js'
import { formatPass } from '../../../proto/polls/pass.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import { type Deadline, remainingMs, sleep } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { buildAndPublishPollFile } from '../../core/polls/create-poll.js'
import {
  advanceTicketRequest,
  assembleTicket,
  beginTicketRequest,
  isTicketRefused,
  isTicketSigned,
  type TicketRequest,
  ticketRefusedError,
} from '../../core/polls/obtain-ticket.js'
import { requireValidPoll } from '../../core/polls/read-poll.js'
import { expectShowableText } from '../../messaging/content/showable.js'
import type { PassRow } from '../../messaging/store/rows/poll-rows.js'
import type { DrawOptions, PassServiceWishes } from './passes.js'
import {
  draftRowKeyOf,
  firstDeviceSigner,
  type PollIdentity,
  startOrResumePoll,
} from './poll-setup.js'
import { formatServiceFile, readServiceFile } from './service-file.js'

const ageDaysDefault = 7
/** The pauses between rounds of requests. */
const retryDelays = { firstMs: 2_000, longestMs: 60_000 }
/** The size of one member's key in a poll file. `otherBytesMax` is the most that the rest of the file takes. */
const keyBytes = 201
const otherBytesMax = 1_500

/**
 * Creates a service, and returns the text of its file.
 * @throws The same errors as `Passes.create`.
 */
export async function createPassServiceFile(
  parts: PollIdentity,
  what: string,
  { days, ageDays = ageDaysDefault }: PassServiceWishes,
  deadline: Deadline,
): Promise<string> {
  const { context, name, rows } = parts
  const { federation } = context
  asInvalidInput(() =>
    expectShowableText(what, questionLengthMax, 'line', 'What the passes are for'),
  )
  const daysMax = maxServiceDaysFor(federation.newest)
  const dayCount = days ?? daysMax
  if (dayCount < 1 || dayCount > daysMax) {
    throw invalidInputError(`A service can have passes for 1 to ${daysMax} days.`)
  }
  const head = {
    kind: 'pass',
    organiser: name,
    question: what,
    choices: [],
    furtherDays: dayCount - 1,
    ageDays,
  } as const
  const signed = await startOrResumePoll(parts, head, deadline)
  const passes = await buildAndPublishPollFile(context, signed, deadline)
  await rows.commit([{ table: 'pollDrafts', remove: draftRowKeyOf('pass') }])
  const { quorum } = manifestAtEpoch(federation.chain, passes.head.epoch)
  return formatServiceFile({ passes, quorum })
}

/**
 * Returns the most days that a service can have. Each member has a key for each day, and all keys must fit into the
 * file.
 */
function maxServiceDaysFor({ members }: Pick<Manifest, 'members'>): number {
  const availableBytes = pollFileBytesMax - otherBytesMax
  return Math.min(passDaysMax, Math.floor(availableBytes / (members.length * keyBytes)))
}

/**
 * Obtains the pass for a day, or returns the stored one.
 * @throws The same errors as `Passes.draw`.
 */
export async function getOrObtainDailyPass(
  parts: PollIdentity,
  serviceFile: string,
  { dayMs: momentMs }: DrawOptions,
  deadline: Deadline,
): Promise<string> {
  const { context, rows } = parts
  const { passes } = readServiceFile(serviceFile)
  const nowMs = context.federation.timeMs
  const date = utcDayNumberOf(momentMs ?? nowMs)
  const { firstDay, lastDay } = passes.head
  if (date < firstDay || date > lastDay) {
    const days = `${formatDayAsIsoDate(firstDay)} to ${formatDayAsIsoDate(lastDay)}`
    throw invalidInputError(
      `This service has no passes for ${formatDayAsIsoDate(date)}, only for ${days}.`,
    )
  }
  const key = `${bytesToHex(passes.hash)} ${date}`
  const storedPasses = await rows.passes()
  const known = storedPasses.find((one) => one.key === key)
  if (known?.pass !== undefined) return known.pass
  if (date < utcDayNumberOf(nowMs))
    throw invalidInputError(`${formatDayAsIsoDate(date)} is over (UTC).`)

  const manifest = await fetchPassSignersManifest(parts, passes, deadline)
  const draw = known?.draw ?? beginTicketRequest(passes, context.random, date - firstDay)
  const row = { key, endsAtMs: (date + 1) * dayMs, draw }
  const expired = storedPasses.filter(({ endsAtMs }) => endsAtMs + dayMs < nowMs)
  // Save the blinded ticket before asking any member, because members sign only one for each name and day.
  await rows.commit([
    ...expired.map((one) => ({ table: 'passes', remove: one.key }) as const),
    { table: 'passes', put: row },
  ])
  const drawn = await collectTicketSignatures(parts, { passes, manifest, row }, deadline)
  const { ticket } = assembleTicket(passes, drawn, manifest, context.random)
  const pass = formatPass(passes, ticket)
  await rows.commit([{ table: 'passes', put: { ...row, draw: drawn, pass } }])
  return pass
}

/**
 * Returns the manifest of the members who sign the service's passes.
 * @throws ClientError `invalid-input` if the keys in the service file are not theirs
 */
async function fetchPassSignersManifest(
  { context: { federation } }: PollIdentity,
  passes: PollFile,
  deadline: Deadline,
): Promise<Manifest> {
  const { epoch } = passes.head
  if (epoch > federation.newest.epoch) {
    await federation.withNodeFailover(deadline, ({ address }, share) =>
      federation.answers.hello(address, share),
    )
  }
  if (epoch > federation.newest.epoch) {
    throw invalidInputError(
      'This service belongs to another community, or its members are not known.',
    )
  }
  const manifest = manifestAtEpoch(federation.chain, epoch)
  requireValidPoll(passes, manifest)
  return manifest
}

interface PassRequest {
  readonly passes: PollFile
  readonly manifest: Manifest
  readonly row: PassRow
}

/**
 * Repeats the requests until a quorum has signed the ticket.
 * @throws ClientError `refused`, `no-quorum`, `not-owner`
 */
async function collectTicketSignatures(
  parts: PollIdentity,
  { passes, manifest, row }: PassRequest,
  deadline: Deadline,
): Promise<TicketRequest> {
  const { context, name, rows } = parts
  const device = await firstDeviceSigner(parts, deadline)
  if (device === undefined) {
    const errorMessage = `You can only get passes on the first device of '${name}'.`
    throw new ClientError('refused', errorMessage)
  }
  // Discard earlier refusals, which may no longer apply: the name may be old enough by now.
  let draw: TicketRequest = { ...row.draw, refusals: [] }
  for (let round = 0; ; round++) {
    draw = await advanceTicketRequest(
      context,
      manifest,
      { file: passes, draw, name, device },
      deadline,
    )
    await rows.commit([{ table: 'passes', put: { ...row, draw } }])
    if (isTicketSigned(draw, manifest)) return draw
    if (isTicketRefused(draw, passes, manifest)) throw ticketRefusedError(draw)
    if (remainingMs(deadline) <= retryDelays.firstMs) {
      const errorMessage = `Only ${draw.answers.length} of ${manifest.members.length} members signed your pass, and ${manifest.quorum} are needed. Try again later.`
      throw new ClientError('no-quorum', errorMessage)
    }
    // A pause leaves time for another round.
    await sleep(Math.min(retryDelayMs(round, retryDelays), remainingMs(deadline) / 2), deadline)
  }
}

function invalidInputError(errorMessage: string): ClientError {
  return new ClientError('invalid-input', errorMessage)
}
