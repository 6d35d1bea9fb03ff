/** The schemas against which the options of the library's functions are validated. */
import {
  anything,
  bytes,
  callback,
  count,
  InputError,
  type InputValidator,
  type InputValidators,
  listOf,
  milliseconds,
  object,
  oneOf,
  options,
  signal,
  text,
  textOrUrl,
  wholeNumber,
  yesOrNo,
} from '../../proto/basics/input-validators.js'
import { assurances } from '../core/names/lookup.js'
import { groupEntries } from '../messaging/content/group-link-content.js'
import { memberRights } from '../messaging/mls/roles.js'
import { trafficModes } from '../mixnet/traffic-modes.js'
import { type ScryptCost, scryptMemoryBytesOf } from '../store/cipher.js'

const timed = { timeoutMs: milliseconds, signal }
const sending = { ...timed, wait: oneOf(['written', 'stored', 'delivered']), replyTo: text }
const pixels = wholeNumber(0, 1_000_000)
const sendingFile = {
  ...sending,
  name: text,
  text,
  preview: bytes,
  width: pixels,
  height: pixels,
  durationMs: wholeNumber(0, 2 ** 32 - 1),
  keepDetails: yesOrNo,
}
const changing = { ...timed, onRegistered: callback }
const leaving = { ...changing, leaveSilent: callback }
const rights = listOf(oneOf(memberRights))

/** The options of the Rookery's methods, by the purpose of the call. */
const optionsByCall = {
  timed,
  sending: { ...sending, id: text },
  sendingFile,
  changing,
  leaving,
  registering: {
    ...timed,
    devices: listOf(bytes),
    homeNodes: listOf(bytes),
    invitation: text,
  },
  lookingUp: { ...timed, assurance: oneOf(assurances) },
  hearing: { signal, notes: yesOrNo },
  archiving: { stays: yesOrNo },
  marking: { isMuted: yesOrNo, isPinned: yesOrNo },
  reading: { before: count, limit: count },
  readingNew: { after: count, limit: count },
  readingTexts: { before: count },
  waiting: { signal },
  recovering: { ...timed, name: text },
  losing: { ...changing, backup: object, passphrase: text },
  profile: { displayName: text, picture: bytes },
  creatingGroup: { hasAdmins: yesOrNo },
  changingRoles: { promote: listOf(text), demote: listOf(text), allow: rights, restrict: rights },
  linking: { entry: oneOf([...groupEntries, 'nobody']), isNew: yesOrNo },
  adding: { ...changing, nodes: listOf(bytes) },
  moving: { ...leaving, to: bytes },
  asking: { ...timed, lastDayMs: count, ageDays: count },
  checkingAge: { ...timed, ageDays: count },
  serving: { ...timed, days: count, ageDays: count },
  drawing: { ...timed, dayMs: count },
  voting: { ...timed, isNow: yesOrNo },
} as const satisfies Readonly<Record<string, InputValidators>>

const allCallOptionNames = Object.values(optionsByCall).flatMap((kinds) => Object.keys(kinds))

export type OptionsOfCall = keyof typeof optionsByCall

export function optionsSchemaOf(call: OptionsOfCall) {
  return options(optionsByCall[call], allCallOptionNames)
}

const scryptCostFields = options({
  costLog2: wholeNumber(1, 30),
  blockSize: wholeNumber(1, 255),
  parallelism: wholeNumber(1, 255),
})
const memoryMax = 2 ** 30

const scryptCost: InputValidator = {
  take(value, name) {
    const cost = scryptCostFields.take(value, name) as ScryptCost | undefined
    // The memory is NaN if one of the three parameters is missing.
    if (cost === undefined || scryptMemoryBytesOf(cost) <= memoryMax) return cost
    const fault = Number.isNaN(scryptMemoryBytesOf(cost))
      ? 'has costLog2, blockSize and parallelism'
      : 'may take 1 GiB of memory, and this one takes more'
    throw new InputError(`${name} ${fault}.`)
  },
}

/**
 * The schema of the option `mixnet` in a browser. It also tolerates the transport options of Node.js, which are passed
 * on or have no effect.
 */
export const pageMixnetSchema = options(
  {
    kind: oneOf(['nym', 'local']),
    workerUrl: textOrUrl,
    apiUrl: anything,
    preferredGateway: text,
    forceTls: yesOrNo,
    coverTraffic: yesOrNo,
    trafficMode: oneOf(trafficModes),
  },
  [
    ...['connectTimeoutMs', 'waitMsMax', 'messageBytesMax', 'closeGraceMs', 'averageHopDelayMs'],
    ...['ackPatienceMs', 'mayMove', 'replySurbsKeptMin'],
  ],
)

/** The options of `openRookery` that Node.js and browsers have in common. */
const commonOpenOptions = {
  home: text,
  memory: yesOrNo,
  invite: text,
  mixnet: object,
  scryptCost,
  name: text,
  timeoutMs: milliseconds,
  assurance: oneOf(assurances),
  receiptDelayMs: milliseconds,
  isDirect: yesOrNo,
  fetchesPictures: yesOrNo,
  onEvent: callback,
  signal,
} as const satisfies InputValidators

/**
 * The option names that all opening and restoring functions tolerate, so that a program can pass one object to all of
 * them.
 */
const openOptionNames = [...Object.keys(commonOpenOptions), 'passphrase', 'offline']

export function openOptionsSchema(kinds: InputValidators): InputValidator {
  return options({ ...commonOpenOptions, ...kinds }, openOptionNames)
}

/**
 * Returns the schema of the options of `restoreHome`.
 * @param passphrase The schema of the new home's passphrase.
 */
export function restoreOptionsSchema(passphrase: InputValidator): InputValidator {
  return options({ home: text, passphrase, scryptCost }, openOptionNames)
}
