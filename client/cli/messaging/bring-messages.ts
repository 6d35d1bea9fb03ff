/**
 * The `devices bring` command: transfers the message history to another device, and shows the progress on both devices.
 */
import { ClientError, showDuration } from '../../library/helpers.js'
import { asTyped } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { confirm } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { pause } from '../waiting.js'

type Transfer = AnswerOf<'devices.bringing'>['transfers'][number]

const lookMs = 1_000
const isUnderWay = ({ state }: Transfer) => state === 'waiting' || state === 'going'

export interface BringOptions {
  readonly as: string | undefined
  readonly stop: boolean
}

/**
 * Starts, resumes or stops a history transfer.
 * @param device The device's number, code, key or fingerprint. If undefined, the command resumes the transfers in
 *   progress, whether this device sends or receives, or stops them with `--stop`.
 */
export function bringMessages(
  running: Running,
  device: string | undefined,
  { as, stop }: BringOptions,
): Promise<ExitCode> {
  return withCalls(running, { as }, async ({ ask }) => {
    if (stop) {
      const devices = device === undefined ? await devicesUnderWay(ask) : [device]
      for (const one of devices) await asTyped(() => ask('devices.stopBringing', { device: one }))
      running.print({ ok: true }, ['Copying stopped. Messages that were already copied stay.'])
      return exitCodes.ok
    }
    if (device === undefined) return report(running, await followTransfers(running, ask))
    const begun = await asTyped(() => ask('devices.bring', { device }))
    return report(running, await followTransfers(running, ask, begun.device))
  })
}

async function devicesUnderWay(ask: HomeCalls['ask']): Promise<ReadonlySet<string>> {
  const { transfers } = await ask('devices.bringing', {})
  return new Set(transfers.filter(isUnderWay).map(({ device }) => device))
}

/**
 * Offers to transfer the history to a device that was just added.
 * @param isRequested Whether `--bring` was given, which skips the question.
 */
export async function offerMessages(
  running: Running,
  ask: HomeCalls['ask'],
  device: string,
  isWanted: boolean,
): Promise<ExitCode> {
  const { messages, aboutMs } = await ask('devices.toBring', {})
  if (messages === 0) return exitCodes.ok
  const size = `${messages.toLocaleString('en')} messages, about ${showDuration(aboutMs)}`
  const isMeant =
    isWanted || (await confirm(running, `Copy your chats to the new device (${size})`))
  if (!isMeant) return exitCodes.ok
  await ask('devices.bring', { device })
  running.feedback.show('On the other device, run: rookery devices bring')
  const transfers = await followTransfers(running, ask, device)
  for (const sentence of transfers.map(sentenceOf)) running.feedback.show(sentence)
  return codeOf(transfers)
}

/**
 * Shows the progress until no transfer is in progress.
 * @param device The only device to follow. If undefined, all are followed, and the function first waits for a transfer
 *   to start, as a new device must.
 */
async function followTransfers(
  running: Running,
  ask: HomeCalls['ask'],
  device?: string,
): Promise<readonly Transfer[]> {
  const { feedback, signal } = running
  feedback.doing('Copying messages')
  for (let isTold = false; ; ) {
    const all = (await ask('devices.bringing', {})).transfers
    const transfers = all.filter((one) => device === undefined || one.device === device)
    const [first] = transfers.filter(isUnderWay)
    if (first === undefined && transfers.length > 0) {
      feedback.done()
      return transfers
    }
    if (first !== undefined) feedback.progress(howFar(first))
    else if (!isTold) {
      feedback.show(forHome(fromHere, running.options.typedHome))
      feedback.doing('Waiting for messages from your other device')
      isTold = true
    }
    await pause(lookMs, signal).catch((error: unknown) => {
      if (error instanceof ClientError) feedback.show(goesOn(running))
      throw error
    })
  }
}

const fromHere =
  'Now start copying on the other device. If this device has the messages, give the number of the device that should get them: rookery devices bring 2'

const goesOn = ({ options }: Running) =>
  forHome('To continue, run: rookery devices bring', options.typedHome)

function howFar({ doneMessages, messages, remainingMs, reason }: Transfer): string {
  const left = remainingMs === undefined ? '' : `, about ${showDuration(remainingMs)} left`
  const done = `${doneMessages.toLocaleString('en')} of ${messages.toLocaleString('en')}${left}`
  return reason === undefined ? done : `${done}. ${reason}`
}

function sentenceOf({ direction, state, doneMessages, reason }: Transfer): string {
  const count = `${doneMessages.toLocaleString('en')} ${doneMessages === 1 ? 'message' : 'messages'}`
  const there = direction === 'out' ? 'Copied to the other device:' : 'Copied to this device:'
  if (state === 'done') return `${there} ${count}.`
  return `${there} ${count}. Copying stopped: ${reason ?? 'you cancelled it.'}`
}

function codeOf(transfers: readonly Transfer[]): ExitCode {
  return transfers.some(({ state }) => state === 'failed') ? exitCodes.failed : exitCodes.ok
}

function report(running: Running, transfers: readonly Transfer[]): ExitCode {
  const code = codeOf(transfers)
  running.print({ ok: code === exitCodes.ok, transfers }, transfers.map(sentenceOf))
  return code
}
