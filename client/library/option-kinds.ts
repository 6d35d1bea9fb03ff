/** What the options of the library may be. */
import {
  anything,
  bytes,
  callback,
  count,
  InputError,
  type InputKind,
  type InputKinds,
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
} from '../../proto/basics/input-kinds.js'
import { assurances } from '../core/names/lookup.js'
import { groupEntries } from '../messaging/content/group-door.js'
import { memberRights } from '../messaging/mls/roles.js'
import { trafficModes } from '../mixnet/traffic-modes.js'
import { memoryOf, type ScryptCost } from '../store/cipher.js'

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

/** By what they are for. */
const ofCalls = {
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
} as const satisfies Readonly<Record<string, InputKinds>>

const namesOfCalls = Object.values(ofCalls).flatMap((kinds) => Object.keys(kinds))

export type OptionsOfCall = keyof typeof ofCalls

export function optionsOf(call: OptionsOfCall) {
  return options(ofCalls[call], namesOfCalls)
}

const wholeCost = options({
  costLog2: wholeNumber(1, 30),
  blockSize: wholeNumber(1, 255),
  parallelism: wholeNumber(1, 255),
})
const memoryMax = 2 ** 30

const scryptCost: InputKind = {
  take(value, name) {
    const cost = wholeCost.take(value, name) as ScryptCost | undefined
    // Something is left out when this is no number.
    if (cost === undefined || memoryOf(cost) <= memoryMax) return cost
    const fault = Number.isNaN(memoryOf(cost))
      ? 'has costLog2, blockSize and parallelism'
      : 'may take 1 GiB of memory, and this one takes more'
    throw new InputError(`${name} ${fault}.`)
  },
}

/** Of `mixnet` in a page: what carriers in Node.js take is passed on, or of no use here. */
export const pageMixnet = options(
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

/** Of `openRookery`, wherever it runs. */
const openingKinds = {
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
} as const satisfies InputKinds

/** Programs may have one object of options for all that opens and restores. */
const openingNames = [...Object.keys(openingKinds), 'passphrase', 'offline']

export function openingOptions(kinds: InputKinds): InputKind {
  return options({ ...openingKinds, ...kinds }, openingNames)
}

/** @param passphrase what the new one may be */
export function restoringOptions(passphrase: InputKind): InputKind {
  return options({ home: text, passphrase, scryptCost }, openingNames)
}
