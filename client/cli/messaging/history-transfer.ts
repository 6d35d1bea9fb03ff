/**
 * The `devices bring` command: transfers the message history to another device, and shows the progress on both devices.
 */

import { showDuration } from '../../../proto/basics/show-time.js'
import { ClientError } from '../../library/helpers.js'
import { withUsageErrors } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import type { CommandContext } from '../command-context.js'
import { askYesOrNo } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { sleepUnlessAborted } from '../waiting.js'

type Transfer = ResultOf<'devices.bringing'>['transfers'][number]

const pollIntervalMs = 1_000
const isInProgress = ({ state }: Transfer) => state === 'waiting' || state === 'going'

export interface TransferHistoryOptions {
  readonly as: string | undefined
  readonly stop: boolean
}

/**
 * Starts, resumes or stops a history transfer.
 * @param device The device's number, code, key or fingerprint. If undefined, the command resumes the transfers in
 *   progress, whether this device sends or receives, or stops them with `--stop`.
 */
export function startOrStopHistoryTransfer(
  context: CommandContext,
  device: string | undefined,
  { as, stop }: TransferHistoryOptions,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async ({ ask }) => {
    if (stop) {
      const devices = device === undefined ? await listTransferringDevices(ask) : [device]
      for (const one of devices)
        await withUsageErrors(() => ask('devices.stopBringing', { device: one }))
      context.print({ ok: true }, ['Copying stopped. Messages that were already copied stay.'])
      return exitCodes.ok
    }
    if (device === undefined)
      return printTransferOutcomes(context, await showProgressUntilTransfersEnd(context, ask))
    const begun = await withUsageErrors(() => ask('devices.bring', { device }))
    return printTransferOutcomes(
      context,
      await showProgressUntilTransfersEnd(context, ask, begun.device),
    )
  })
}

async function listTransferringDevices(ask: HomeCalls['ask']): Promise<ReadonlySet<string>> {
  const { transfers } = await ask('devices.bringing', {})
  return new Set(transfers.filter(isInProgress).map(({ device }) => device))
}

/**
 * Offers to transfer the history to a device that was just added.
 * @param isRequested Whether `--bring` was given, which skips the question.
 */
export async function offerHistoryTransfer(
  context: CommandContext,
  ask: HomeCalls['ask'],
  device: string,
  isRequested: boolean,
): Promise<ExitCode> {
  const { messages, aboutMs } = await ask('devices.toBring', {})
  if (messages === 0) return exitCodes.ok
  const size = `${messages.toLocaleString('en')} messages, about ${showDuration(aboutMs)}`
  const isConfirmed =
    isRequested || (await askYesOrNo(context, `Copy your chats to the new device (${size})`))
  if (!isConfirmed) return exitCodes.ok
  await ask('devices.bring', { device })
  context.feedback.show('On the other device, run: rookery devices bring')
  const transfers = await showProgressUntilTransfersEnd(context, ask, device)
  for (const sentence of transfers.map(formatOutcome)) context.feedback.show(sentence)
  return exitCodeOfTransfers(transfers)
}

/**
 * Shows the progress until no transfer is in progress.
 * @param device The only device to follow. If undefined, all are followed, and the function first waits for a transfer
 *   to start, as a new device must.
 */
async function showProgressUntilTransfersEnd(
  context: CommandContext,
  ask: HomeCalls['ask'],
  device?: string,
): Promise<readonly Transfer[]> {
  const { feedback, signal } = context
  feedback.doing('Copying messages')
  for (let hasShownHint = false; ;) {
    const all = (await ask('devices.bringing', {})).transfers
    const transfers = all.filter((one) => device === undefined || one.device === device)
    const [first] = transfers.filter(isInProgress)
    if (first === undefined && transfers.length > 0) {
      feedback.done()
      return transfers
    }
    if (first !== undefined) feedback.progress(formatProgress(first))
    else if (!hasShownHint) {
      feedback.show(startTransferHint)
      feedback.doing('Waiting for messages from your other device')
      hasShownHint = true
    }
    await sleepUnlessAborted(pollIntervalMs, signal).catch((error: unknown) => {
      if (error instanceof ClientError) feedback.show('To continue, run: rookery devices bring')
      throw error
    })
  }
}

const startTransferHint =
  'Now start copying on the other device. If this device has the messages, give the number of the device that should get them: rookery devices bring 2'

function formatProgress({ doneMessages, messages, remainingMs, reason }: Transfer): string {
  const left = remainingMs === undefined ? '' : `, about ${showDuration(remainingMs)} left`
  const done = `${doneMessages.toLocaleString('en')} of ${messages.toLocaleString('en')}${left}`
  return reason === undefined ? done : `${done}. ${reason}`
}

function formatOutcome({ direction, state, doneMessages, reason }: Transfer): string {
  const count = `${doneMessages.toLocaleString('en')} ${doneMessages === 1 ? 'message' : 'messages'}`
  const there = direction === 'out' ? 'Copied to the other device:' : 'Copied to this device:'
  if (state === 'done') return `${there} ${count}.`
  return `${there} ${count}. Copying stopped: ${reason ?? 'you cancelled it.'}`
}

function exitCodeOfTransfers(transfers: readonly Transfer[]): ExitCode {
  return transfers.some(({ state }) => state === 'failed') ? exitCodes.failed : exitCodes.ok
}

function printTransferOutcomes(context: CommandContext, transfers: readonly Transfer[]): ExitCode {
  const code = exitCodeOfTransfers(transfers)
  context.print({ ok: code === exitCodes.ok, transfers }, transfers.map(formatOutcome))
  return code
}
