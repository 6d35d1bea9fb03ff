/**
 * Validates the arguments of every public method of a Rookery. Without this, a typo would be ignored silently, or cause
 * a failure in the middle of an operation.
 */
import {
  bytes,
  bytesOrCallback,
  callback,
  count,
  InputError,
  type InputKind,
  type InputKinds,
  listOf,
  object,
  text,
} from '../../proto/basics/input-kinds.js'
import { ClientError } from '../core/errors.js'
import { optionsOf } from './option-kinds.js'
import type { Passes } from './polls/passes.js'
import type { Polls } from './polls/polls.js'
import { noteProblem } from './report/problems.js'
import type {
  Contacts,
  Devices,
  Groups,
  HomeNodes,
  IncomingMessage,
  Profiles,
  Rookery,
} from './rookery.js'

type CallsOf<Part> = {
  readonly [Name in keyof Part as Part[Name] extends (...given: never[]) => unknown
    ? Name & string
    : never]: InputKinds
}

const timed = { options: optionsOf('timed') }
const sendingFile = { file: object, options: optionsOf('sendingFile') }
const sending = { text, options: optionsOf('sending') }

const calls: CallsOf<Rookery> = {
  register: { name: text, options: optionsOf('registering') },
  lookup: { name: text, options: optionsOf('lookingUp') },
  send: { to: text, ...sending },
  sendFile: { to: text, ...sendingFile },
  fileOf: { key: text, ...timed },
  retryFile: { key: text },
  stopFile: { key: text },
  filesUnderWay: {},
  react: { key: text, emoji: text },
  edit: { key: text, text },
  deleteForAll: { key: text },
  retry: { key: text },
  checkDeliveries: { conversation: text },
  acceptRequest: { conversation: text },
  messages: { options: optionsOf('hearing') },
  conversations: {},
  archive: { conversation: text, options: optionsOf('archiving') },
  unarchive: { conversation: text },
  mark: { conversation: text, marks: optionsOf('marking') },
  setLifetime: { conversation: text, lifetimeMs: count },
  deleteConversation: { conversation: text },
  history: { conversation: text, options: optionsOf('reading') },
  texts: { conversation: text, options: optionsOf('readingTexts') },
  message: { key: text },
  unread: { conversation: text },
  newMessages: { conversation: text, options: optionsOf('readingNew') },
  markRead: { messages: listOf(object) },
  login: timed,
  start: {},
  requestCopies: {},
  flush: {},
  fetch: { options: optionsOf('waiting') },
  unsent: {},
  backup: { passphrase: text },
  words: {},
  recover: { words: text, options: optionsOf('recovering') },
  replaceDevices: timed,
  report: timed,
  onEvent: { listener: callback },
  messenger: {},
  close: {},
}

const callsOfGroups: CallsOf<Groups> = {
  list: {},
  create: { title: text, members: listOf(text), options: optionsOf('creatingGroup') },
  send: { group: text, ...sending },
  sendFile: { group: text, ...sendingFile },
  invite: { group: text, names: listOf(text), ...timed },
  remove: { group: text, name: text, ...timed },
  changeRoles: { group: text, change: optionsOf('changingRoles'), ...timed },
  rename: { group: text, title: text, ...timed },
  leave: { group: text, ...timed },
  accept: { group: text },
  dismiss: { group: text },
  recreate: { group: text, reason: text },
  link: { group: text },
  changeLink: { group: text, options: optionsOf('linking') },
  join: { link: text },
  joining: {},
  forgetJoining: { key: text },
  letIn: { group: text, name: text, ...timed },
  turnAway: { group: text, name: text },
}

const callsOfContacts: CallsOf<Contacts> = {
  list: {},
  check: { name: text, ...timed },
  lookAlikes: { name: text },
  safetyNumber: { name: text },
  accept: { name: text },
  dismiss: { name: text },
  block: { name: text },
  unblock: { name: text },
}

const callsOfProfiles: CallsOf<Profiles> = {
  own: {},
  set: { options: optionsOf('profile') },
  list: {},
  picture: { name: text },
}

const callsOfDevices: CallsOf<Devices> = {
  list: timed,
  request: { name: text },
  requests: {},
  joined: { name: text, options: optionsOf('waiting') },
  add: { code: text, options: optionsOf('changing') },
  remove: { key: bytesOrCallback, options: optionsOf('changing') },
  lost: { options: optionsOf('losing') },
  toBring: {},
  bring: { device: bytes },
  bringing: {},
  stopBringing: { device: bytes },
}

const callsOfHomeNodes: CallsOf<HomeNodes> = {
  list: timed,
  add: { options: optionsOf('adding') },
  remove: { node: bytesOrCallback, options: optionsOf('leaving') },
  move: { from: bytesOrCallback, options: optionsOf('moving') },
}

const callsOfPolls: CallsOf<Polls> = {
  checkAge: { options: optionsOf('checkingAge') },
  create: { question: text, choices: listOf(text), options: optionsOf('asking') },
  open: { link: text, ...timed },
  list: {},
  vote: { link: text, choice: count, options: optionsOf('voting') },
  count: { link: text, ...timed },
}

const callsOfPasses: CallsOf<Passes> = {
  create: { what: text, options: optionsOf('serving') },
  draw: { serviceFile: text, options: optionsOf('drawing') },
}

const callsOfMessage: CallsOf<Pick<IncomingMessage, 'reply' | 'done'>> = {
  reply: sending,
  done: {},
}

type NamesOf<Part> = readonly (keyof CallsOf<Part>)[]

/**
 * The calls by which a program acts for its user, and which use the network. They count as activity for the traffic mode `balanced`.
 * Calls that read or mark stored data do not: a program makes those whenever a message arrives, and a stream that sped up then
 * would show the arrival to the gateway.
 */
const userActions = {
  rookery: [
    ...(['register', 'lookup', 'login', 'fetch', 'recover', 'replaceDevices', 'report'] as const),
    ...(['send', 'sendFile', 'fileOf', 'retryFile', 'react', 'edit', 'deleteForAll'] as const),
    ...(['retry', 'acceptRequest', 'setLifetime', 'deleteConversation'] as const),
  ] satisfies NamesOf<Rookery>,
  groups: [
    ...(['create', 'send', 'sendFile', 'invite', 'remove', 'changeRoles', 'rename'] as const),
    ...(['leave', 'accept', 'recreate', 'changeLink', 'join', 'letIn'] as const),
  ] satisfies NamesOf<Groups>,
  contacts: ['check', 'accept', 'block', 'unblock'] satisfies NamesOf<Contacts>,
  profiles: ['set'] satisfies NamesOf<Profiles>,
  devices: [
    'list',
    'joined',
    'add',
    'remove',
    'lost',
    'bring',
    'stopBringing',
  ] satisfies NamesOf<Devices>,
  homeNodes: ['list', 'add', 'remove', 'move'] satisfies NamesOf<HomeNodes>,
  polls: ['checkAge', 'create', 'open', 'vote', 'count'] satisfies NamesOf<Polls>,
  passes: ['create', 'draw'] satisfies NamesOf<Passes>,
}

const callsOfParts = {
  groups: callsOfGroups,
  contacts: callsOfContacts,
  profiles: callsOfProfiles,
  devices: callsOfDevices,
  homeNodes: callsOfHomeNodes,
  polls: callsOfPolls,
  passes: callsOfPasses,
}

/**
 * Adds argument validation to the methods of a Rookery, and returns the same object. Its methods then reject unusable
 * arguments with ClientError `invalid-input`.
 * @param noteActivity Called when a method that acts for the user has passed validation.
 */
export function withChecks(rookery: Rookery, noteActivity: () => void): Rookery {
  for (const part of Object.keys(callsOfParts) as (keyof typeof callsOfParts)[]) {
    const actions = userActions[part]
    addChecks(rookery[part], callsOfParts[part], { actions, noteActivity }, `${part}.`)
  }
  return addChecks(rookery, calls, { actions: userActions.rookery, noteActivity })
}

export function checkedMessage(
  message: IncomingMessage,
  noteActivity: () => void,
): IncomingMessage {
  return addChecks(message, callsOfMessage, { actions: ['reply'], noteActivity })
}

/**
 * Validates one argument, and returns it.
 * @param name How the error message refers to the argument.
 * @throws ClientError `invalid-input`
 */
export function takeInput<Value>(kind: InputKind, value: Value, name: string): Value {
  try {
    return kind.take(value, name) as Value
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    throw new ClientError('invalid-input', error.message)
  }
}

/**
 * Validates the options object of a function, and returns it. Missing options become an empty object.
 * @throws ClientError `invalid-input`
 */
export function takeOptions<Options extends object>(
  kind: InputKind,
  given: Options,
  called: string,
): Options {
  return takeInput(kind, given, called) ?? ({} as Options)
}

type Call = (...given: unknown[]) => unknown

/** The methods that do not return a promise, and so throw validation errors synchronously. */
const immediate = ['messages', 'fileOf', 'backup', 'onEvent']

function addChecks<Part extends object>(
  part: Part,
  kinds: Readonly<Record<string, InputKinds>>,
  {
    actions,
    noteActivity,
  }: { readonly actions: readonly string[]; readonly noteActivity: () => void },
  path = '',
): Part {
  for (const [name, parameters] of Object.entries(kinds)) {
    const call = Reflect.get(part, name) as Call
    const taken = (given: unknown[]) => {
      const meant = isMapped(given) ? given.slice(0, 1) : given
      return Object.entries(parameters).map(([parameter, kind], i) => {
        const called = `${path}${name}()`
        return takeInput(
          kind,
          meant[i],
          parameter === 'options' ? called : `'${parameter}' of ${called}`,
        )
      })
    }
    const run: Call = (...given) => {
      const values = taken(given)
      if (actions.includes(name)) noteActivity()
      return call(...values)
    }
    const checked: Call = immediate.includes(name)
      ? run
      : async (...given) => {
          try {
            return await run(...given)
          } catch (error) {
            noteProblem(`${path}${name}`, error)
            throw error
          }
        }
    Object.assign(part, { [name]: checked })
  }
  return part
}

/**
 * Whether the arguments come from `Array.map`, as in `names.map(rookery.lookup)`, which also passes the index and the
 * array.
 */
function isMapped([value, place, list]: readonly unknown[]): boolean {
  return Array.isArray(list) && typeof place === 'number' && list[place] === value
}
