/** The schemas against which the options of the library's functions are validated. */
import {
  anything,
  bytes,
  callback,
  count,
  InputError,
  type InputValidator,
  type InputValidators,
  integerRangeValidator,
  listValidator,
  milliseconds,
  object,
  oneOfValidator,
  optionsObjectValidator,
  signal,
  text,
  textOrUrl,
  yesOrNo,
} from '../../proto/basics/input-validators.js'
import { assurances } from '../core/names/lookup.js'
import { groupEntries } from '../messaging/content/group-link-content.js'
import { albumSizeMax } from '../messaging/content/message-presentation.js'
import { memberRights } from '../messaging/mls/roles.js'
import { trafficModes } from '../mixnet/traffic-modes.js'
import { type ScryptCost, scryptMemoryBytesOf } from '../store/cipher.js'

const timed = { timeoutMs: milliseconds, signal }
const sending = {
  ...timed,
  wait: oneOfValidator(['written', 'stored', 'delivered']),
  replyTo: text,
}
const pixels = integerRangeValidator(0, 1_000_000)
const album = optionsObjectValidator({
  id: text,
  index: integerRangeValidator(0, albumSizeMax - 1),
  count: integerRangeValidator(2, albumSizeMax),
})
const sendingFile = {
  ...sending,
  name: text,
  text,
  preview: bytes,
  width: pixels,
  height: pixels,
  durationMs: integerRangeValidator(0, 2 ** 32 - 1),
  keepDetails: yesOrNo,
  album,
}
export const textOrTexts: InputValidator = {
  take: (value, name) => (Array.isArray(value) ? listValidator(text) : text).take(value, name),
}
const yesOrNoOrCallback: InputValidator = {
  take: (value, name) => (typeof value === 'function' ? callback : yesOrNo).take(value, name),
}
const lookingUp = { ...timed, assurance: oneOfValidator(assurances) }
const resolving = { ...lookingUp, owner: text }
const owning = { ...timed, words: textOrTexts }
const newKey = { newWords: text, storesNewKey: yesOrNo }
const changing = { ...owning, onRegistered: callback }
const leaving = { ...changing, leaveSilent: callback }
const rights = listValidator(oneOfValidator(memberRights))

/** The options of the Rookery's methods, by the purpose of the call. */
const optionsByCall = {
  timed,
  sending: { ...sending, id: text },
  sendingFile,
  forwarding: { ...timed, wait: sending.wait, keepDetails: yesOrNo, album },
  reporting: { ...timed, wait: sending.wait, messages: listValidator(text), comment: text },
  changing,
  leaving,
  owning,
  rotating: { ...owning, ...newKey },
  registering: {
    ...owning,
    devices: listValidator(bytes),
    homeNodes: listValidator(bytes),
    invitation: text,
  },
  lookingUp,
  resolving,
  watching: { ...resolving, intervalMs: integerRangeValidator(1_000, 86_400_000) },
  verifying: { ...resolving, name: text },
  publishing: { ...timed, lifetimeMs: count },
  hearing: { signal, notes: yesOrNo },
  archiving: { stays: yesOrNo },
  marking: { isMuted: yesOrNo, isPinned: yesOrNo },
  reading: { before: count, limit: count },
  readingNew: { after: count, limit: count },
  readingTexts: { before: count },
  waiting: { signal },
  recovering: { ...timed, ...newKey, name: text },
  checkingRecovery: { ...timed, invite: text, name: text },
  repeating: { ...owning, invitation: text },
  losing: { ...changing, ...newKey, backup: object, passphrase: text },
  profile: { displayName: text, picture: bytes },
  creatingGroup: { hasAdmins: yesOrNo },
  changingRoles: {
    promote: listValidator(text),
    demote: listValidator(text),
    allow: rights,
    restrict: rights,
  },
  linking: { entry: oneOfValidator([...groupEntries, 'nobody']), isNew: yesOrNo },
  adding: { ...changing, nodes: listValidator(bytes) },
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
  return optionsObjectValidator(optionsByCall[call], allCallOptionNames)
}

const scryptCostFields = optionsObjectValidator({
  costLog2: integerRangeValidator(1, 30),
  blockSize: integerRangeValidator(1, 255),
  parallelism: integerRangeValidator(1, 255),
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
export const pageMixnetSchema = optionsObjectValidator(
  {
    kind: oneOfValidator(['nym', 'local']),
    workerUrl: textOrUrl,
    apiUrl: anything,
    preferredGateway: text,
    forceTls: yesOrNo,
    coverTraffic: yesOrNo,
    trafficMode: oneOfValidator(trafficModes),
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
  assurance: oneOfValidator(assurances),
  receiptDelayMs: milliseconds,
  isDirect: yesOrNo,
  fetchesPictures: yesOrNoOrCallback,
  onEvent: callback,
  signal,
} as const satisfies InputValidators

/**
 * The option names that all opening and restoring functions tolerate, so that a program can pass one object to all of
 * them.
 */
const openOptionNames = [...Object.keys(commonOpenOptions), 'passphrase', 'offline']

export function openOptionsSchema(kinds: InputValidators): InputValidator {
  return optionsObjectValidator({ ...commonOpenOptions, ...kinds }, openOptionNames)
}

/**
 * Returns the schema of the options of `restoreHome`.
 * @param passphrase The schema of the new home's passphrase.
 */
export function restoreOptionsSchema(passphrase: InputValidator): InputValidator {
  return optionsObjectValidator({ home: text, passphrase, scryptCost }, openOptionNames)
}
