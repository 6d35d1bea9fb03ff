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
  type InputValidator,
  type InputValidators,
  listValidator,
  object,
  text,
} from '../../proto/basics/input-validators.js'
import { ClientError } from '../core/errors.js'
import type { Contacts, Profiles } from './interface/contacts.js'
import type { Devices } from './interface/devices.js'
import type { FederationRecoveries } from './interface/federation-recovery.js'
import type { Groups } from './interface/groups.js'
import type { HomeNodes } from './interface/home-nodes.js'
import type { IncomingMessage } from './interface/messages.js'
import type { NameWarnings } from './interface/name-warnings.js'
import { optionsSchemaOf } from './option-schemas.js'
import type { Passes } from './polls/passes.js'
import type { Polls } from './polls/polls.js'
import { recordProblem } from './report/problems.js'
import type { Rookery } from './rookery.js'

type MethodSchemas<Part> = {
  readonly [Name in keyof Part as Part[Name] extends (...given: never[]) => unknown
    ? Name & string
    : never]: InputValidators
}

const timed = { options: optionsSchemaOf('timed') }
const sendingFile = { file: object, options: optionsSchemaOf('sendingFile') }
const sending = { text, options: optionsSchemaOf('sending') }

const rookeryMethods: MethodSchemas<Rookery> = {
  register: { name: text, options: optionsSchemaOf('registering') },
  lookup: { name: text, options: optionsSchemaOf('lookingUp') },
  send: { to: text, ...sending },
  sendFile: { to: text, ...sendingFile },
  fileOf: { key: text, ...timed },
  retryFile: { key: text },
  stopFile: { key: text },
  filesUnderWay: {},
  react: { key: text, emoji: text },
  edit: { key: text, text },
  deleteForAll: { key: text },
  deleteForMe: { keys: listValidator(text) },
  forward: { key: text, conversation: text, options: optionsSchemaOf('forwarding') },
  retry: { key: text },
  checkDeliveries: { conversation: text },
  acceptRequest: { conversation: text },
  messages: { options: optionsSchemaOf('hearing') },
  conversations: {},
  archive: { conversation: text, options: optionsSchemaOf('archiving') },
  unarchive: { conversation: text },
  mark: { conversation: text, marks: optionsSchemaOf('marking') },
  setLifetime: { conversation: text, lifetimeMs: count },
  deleteConversation: { conversation: text },
  history: { conversation: text, options: optionsSchemaOf('reading') },
  texts: { conversation: text, options: optionsSchemaOf('readingTexts') },
  message: { key: text },
  unread: { conversation: text },
  newMessages: { conversation: text, options: optionsSchemaOf('readingNew') },
  markRead: { messages: listValidator(object) },
  login: timed,
  start: {},
  requestCopies: {},
  flush: {},
  fetch: { options: optionsSchemaOf('waiting') },
  unsent: {},
  backup: { passphrase: text },
  words: {},
  recover: { words: text, options: optionsSchemaOf('recovering') },
  replaceDevices: { options: optionsSchemaOf('owning') },
  rotate: { name: text, options: optionsSchemaOf('rotating') },
  retire: { name: text, options: optionsSchemaOf('owning') },
  ownerKeyLocation: {},
  invite: {},
  report: timed,
  operators: timed,
  onEvent: { listener: callback },
  messenger: {},
  close: {},
}

const groupsMethods: MethodSchemas<Groups> = {
  list: {},
  create: { title: text, members: listValidator(text), options: optionsSchemaOf('creatingGroup') },
  send: { group: text, ...sending },
  sendFile: { group: text, ...sendingFile },
  invite: { group: text, names: listValidator(text), ...timed },
  remove: { group: text, name: text, ...timed },
  changeRoles: { group: text, change: optionsSchemaOf('changingRoles'), ...timed },
  rename: { group: text, title: text, ...timed },
  setPicture: { group: text, picture: bytes },
  picture: { group: text },
  notes: {},
  leave: { group: text, ...timed },
  accept: { group: text },
  dismiss: { group: text },
  recreate: { group: text, reason: text },
  link: { group: text },
  changeLink: { group: text, options: optionsSchemaOf('linking') },
  join: { link: text },
  joining: {},
  forgetJoining: { key: text },
  letIn: { group: text, name: text, ...timed },
  turnAway: { group: text, name: text },
}

const contactsMethods: MethodSchemas<Contacts> = {
  list: {},
  check: { name: text, ...timed },
  lookAlikes: { name: text },
  safetyNumber: { name: text },
  accept: { name: text },
  dismiss: { name: text },
  block: { name: text },
  unblock: { name: text },
  reportRecipient: timed,
  report: { name: text, to: text, options: optionsSchemaOf('reporting') },
}

const profilesMethods: MethodSchemas<Profiles> = {
  own: {},
  set: { options: optionsSchemaOf('profile') },
  list: {},
  picture: { name: text },
}

const devicesMethods: MethodSchemas<Devices> = {
  list: timed,
  labels: {},
  rename: { device: bytes, name: text },
  request: { name: text },
  requests: {},
  joined: { name: text, options: optionsSchemaOf('waiting') },
  add: { code: text, options: optionsSchemaOf('changing') },
  remove: { key: bytesOrCallback, options: optionsSchemaOf('changing') },
  lost: { options: optionsSchemaOf('losing') },
  toBring: {},
  bring: { device: bytes },
  bringing: {},
  stopBringing: { device: bytes },
}

const homeNodesMethods: MethodSchemas<HomeNodes> = {
  list: timed,
  add: { options: optionsSchemaOf('adding') },
  remove: { node: bytesOrCallback, options: optionsSchemaOf('leaving') },
  move: { from: bytesOrCallback, options: optionsSchemaOf('moving') },
}

const federationRecoveryMethods: MethodSchemas<FederationRecoveries> = {
  status: {},
  check: { options: optionsSchemaOf('checkingRecovery') },
  accept: { fingerprint: text, ...timed },
  acceptName: { name: text },
  repeatChanges: { name: text, options: optionsSchemaOf('repeating') },
}

const nameWarningsMethods: MethodSchemas<NameWarnings> = { list: {}, dismiss: { id: text } }

const pollsMethods: MethodSchemas<Polls> = {
  checkAge: { options: optionsSchemaOf('checkingAge') },
  create: { question: text, choices: listValidator(text), options: optionsSchemaOf('asking') },
  open: { link: text, ...timed },
  list: {},
  vote: { link: text, choice: count, options: optionsSchemaOf('voting') },
  count: { link: text, ...timed },
}

const passesMethods: MethodSchemas<Passes> = {
  create: { what: text, options: optionsSchemaOf('serving') },
  draw: { serviceFile: text, options: optionsSchemaOf('drawing') },
}

const messageMethods: MethodSchemas<Pick<IncomingMessage, 'reply' | 'done'>> = {
  reply: sending,
  done: {},
}

type MethodNames<Part> = readonly (keyof MethodSchemas<Part>)[]

/**
 * The calls by which a program acts for its user, and which use the network. They count as activity for the traffic mode `balanced`.
 * Calls that read or mark stored data do not: a program makes those whenever a message arrives, and a stream that sped up then
 * would show the arrival to the gateway.
 */
const userActions = {
  rookery: [
    ...(['register', 'lookup', 'login', 'fetch', 'recover', 'replaceDevices', 'report'] as const),
    ...(['send', 'sendFile', 'fileOf', 'retryFile', 'react', 'edit', 'deleteForAll'] as const),
    ...(['retry', 'acceptRequest', 'setLifetime', 'deleteConversation', 'operators'] as const),
    ...(['forward', 'deleteForMe', 'rotate', 'retire'] as const),
  ] satisfies MethodNames<Rookery>,
  groups: [
    ...(['create', 'send', 'sendFile', 'invite', 'remove', 'changeRoles', 'rename'] as const),
    ...([
      'leave',
      'accept',
      'recreate',
      'changeLink',
      'join',
      'letIn',
      'setPicture',
      'notes',
    ] as const),
  ] satisfies MethodNames<Groups>,
  contacts: [
    'check',
    'accept',
    'block',
    'unblock',
    'reportRecipient',
    'report',
  ] satisfies MethodNames<Contacts>,
  profiles: ['set'] satisfies MethodNames<Profiles>,
  devices: [
    'list',
    'joined',
    'add',
    'remove',
    'lost',
    'bring',
    'stopBringing',
  ] satisfies MethodNames<Devices>,
  nameWarnings: [],
  homeNodes: ['list', 'add', 'remove', 'move'] satisfies MethodNames<HomeNodes>,
  federationRecovery: [
    'check',
    'accept',
    'repeatChanges',
  ] satisfies MethodNames<FederationRecoveries>,
  polls: ['checkAge', 'create', 'open', 'vote', 'count'] satisfies MethodNames<Polls>,
  passes: ['create', 'draw'] satisfies MethodNames<Passes>,
}

const methodsByNamespace = {
  groups: groupsMethods,
  contacts: contactsMethods,
  profiles: profilesMethods,
  devices: devicesMethods,
  nameWarnings: nameWarningsMethods,
  homeNodes: homeNodesMethods,
  federationRecovery: federationRecoveryMethods,
  polls: pollsMethods,
  passes: passesMethods,
}

/**
 * Adds argument validation to the methods of a Rookery, and returns the same object. Its methods then reject unusable
 * arguments with ClientError `invalid-input`.
 * @param noteActivity Called when a method that acts for the user has passed validation.
 */
export function addArgumentValidation(rookery: Rookery, noteActivity: () => void): Rookery {
  for (const part of Object.keys(methodsByNamespace) as (keyof typeof methodsByNamespace)[]) {
    const actions = userActions[part]
    wrapMethodsWithValidation(
      rookery[part],
      methodsByNamespace[part],
      { actions, noteActivity },
      `${part}.`,
    )
  }
  return wrapMethodsWithValidation(rookery, rookeryMethods, {
    actions: userActions.rookery,
    noteActivity,
  })
}

export function withMessageValidation(
  message: IncomingMessage,
  noteActivity: () => void,
): IncomingMessage {
  return wrapMethodsWithValidation(message, messageMethods, { actions: ['reply'], noteActivity })
}

/**
 * Validates one argument, and returns it.
 * @param name How the error message refers to the argument.
 * @throws ClientError `invalid-input`
 */
export function validateArgument<Value>(kind: InputValidator, value: Value, name: string): Value {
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
export function validateOptions<Options extends object>(
  kind: InputValidator,
  given: Options,
  methodLabel: string,
): Options {
  return validateArgument(kind, given, methodLabel) ?? ({} as Options)
}

type Call = (...given: unknown[]) => unknown

/** The methods that do not return a promise, and so throw validation errors synchronously. */
const synchronousMethods = ['messages', 'fileOf', 'backup', 'onEvent']

function wrapMethodsWithValidation<Part extends object>(
  part: Part,
  kinds: Readonly<Record<string, InputValidators>>,
  {
    actions,
    noteActivity,
  }: { readonly actions: readonly string[]; readonly noteActivity: () => void },
  path = '',
): Part {
  for (const [name, parameters] of Object.entries(kinds)) {
    const call = Reflect.get(part, name) as Call
    const validateArguments = (given: unknown[]) => {
      const intended = isArrayMapCall(given) ? given.slice(0, 1) : given
      return Object.entries(parameters).map(([parameter, kind], i) => {
        const methodLabel = `${path}${name}()`
        return validateArgument(
          kind,
          intended[i],
          parameter === 'options' ? methodLabel : `'${parameter}' of ${methodLabel}`,
        )
      })
    }
    const run: Call = (...given) => {
      const values = validateArguments(given)
      if (actions.includes(name)) noteActivity()
      return call(...values)
    }
    const checked: Call = synchronousMethods.includes(name)
      ? run
      : async (...given) => {
          try {
            return await run(...given)
          } catch (error) {
            recordProblem(`${path}${name}`, error)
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
function isArrayMapCall([value, index, list]: readonly unknown[]): boolean {
  return Array.isArray(list) && typeof index === 'number' && list[index] === value
}
