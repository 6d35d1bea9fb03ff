/**
 * Describes each public method of a Rookery: its parameters, and whether it counts as activity of the user. The compiler
 * compares these tables with the interface, and refuses a missing namespace, method or parameter.
 */
import {
  anything,
  bytes,
  bytesOrCallback,
  callback,
  count,
  type InputValidators,
  listValidator,
  object,
  text,
} from '../../proto/basics/input-validators.js'
import type { IncomingMessage } from './interface/messages.js'
import { optionsSchemaOf, textOrTexts } from './option-schemas.js'
import type { Rookery } from './rookery.js'

/** For each parameter in order, an object with its name and its validator. */
type ParameterList = readonly InputValidators[]

export interface CallDescription<List = ParameterList, IsSynchronous = boolean> {
  readonly parameters: List
  readonly isActivity: boolean
  readonly isSynchronous: IsSynchronous
}

type Method = (...given: never[]) => unknown

type CallDescriptions<Part> = {
  readonly [Name in keyof Part as Part[Name] extends Method
    ? Name & string
    : never]: Part[Name] extends (...given: infer Given) => infer Result
    ? CallDescription<
        { readonly [Index in keyof Given]-?: InputValidators },
        Result extends Promise<unknown> ? false : true
      >
    : never
}

/** The properties of a Rookery that group further methods, such as `groups`. */
export type Namespace = {
  [Name in keyof Rookery]: Rookery[Name] extends Method | readonly unknown[]
    ? never
    : Rookery[Name] extends object
      ? Name
      : never
}[keyof Rookery]

/** Describes a call that acts for the user and uses the network. It speeds up the stream of the traffic mode `balanced`. */
function activity<List extends ParameterList>(...parameters: List): CallDescription<List, false> {
  return { parameters, isActivity: true, isSynchronous: false }
}

/**
 * Describes a call that does not speed up the stream, such as one that reads or marks stored data. A program makes those
 * whenever a message arrives, and a stream that sped up then would show the arrival to the gateway.
 */
function passive<List extends ParameterList>(...parameters: List): CallDescription<List, false> {
  return { parameters, isActivity: false, isSynchronous: false }
}

/** Marks a method that returns no promise, and so throws validation errors at once. */
function synchronous<List>(call: CallDescription<List>): CallDescription<List, true> {
  return { ...call, isSynchronous: true }
}

function options(kind: Parameters<typeof optionsSchemaOf>[0]): InputValidators {
  return { options: optionsSchemaOf(kind) }
}

export const rookeryCalls: CallDescriptions<Rookery> = {
  register: activity({ name: text }, options('registering')),
  lookup: activity({ name: text }, options('lookingUp')),
  resolve: activity({ name: text }, options('resolving')),
  watch: synchronous(activity({ name: text }, options('watching'))),
  sign: passive({ content: anything }, { namespace: text }),
  verify: activity(
    { content: anything },
    { signature: text },
    { namespace: text },
    options('verifying'),
  ),
  send: activity({ to: text }, { text }, options('sending')),
  sendFile: activity({ to: text }, { file: object }, options('sendingFile')),
  fileOf: synchronous(activity({ key: text }, options('timed'))),
  retryFile: activity({ key: text }),
  stopFile: passive({ key: text }),
  filesUnderWay: passive(),
  react: activity({ key: text }, { emoji: text }),
  edit: activity({ key: text }, { text }),
  deleteForAll: activity({ key: text }),
  deleteForMe: activity({ keys: listValidator(text) }),
  forward: activity({ key: text }, { conversation: text }, options('forwarding')),
  retry: activity({ key: text }),
  checkDeliveries: passive({ conversation: text }),
  acceptRequest: activity({ conversation: text }),
  messages: synchronous(passive(options('hearing'))),
  conversations: passive(),
  archive: passive({ conversation: text }, options('archiving')),
  unarchive: passive({ conversation: text }),
  mark: passive({ conversation: text }, { marks: optionsSchemaOf('marking') }),
  setLifetime: activity({ conversation: text }, { lifetimeMs: count }),
  deleteConversation: activity({ conversation: text }),
  history: passive({ conversation: text }, options('reading')),
  texts: passive({ conversation: text }, options('readingTexts')),
  message: passive({ key: text }),
  unread: passive({ conversation: text }),
  newMessages: passive({ conversation: text }, options('readingNew')),
  markRead: passive({ messages: listValidator(object) }),
  login: activity(options('timed')),
  start: passive(),
  requestCopies: passive(),
  flush: passive(),
  fetch: activity(options('waiting')),
  unsent: passive(),
  backup: synchronous(passive({ passphrase: text })),
  words: passive(),
  recover: activity({ words: text }, options('recovering')),
  replaceDevices: activity(options('owning')),
  rotate: activity({ name: text }, options('rotating')),
  retire: activity({ name: text }, options('owning')),
  ownerKeyLocation: passive(),
  invite: passive(),
  report: activity(options('timed')),
  operators: activity(options('timed')),
  onEvent: synchronous(passive({ listener: callback })),
  messenger: passive(),
  close: passive(),
}

export const messageCalls: CallDescriptions<IncomingMessage> = {
  reply: activity({ text }, options('sending')),
  done: passive(),
}

export const callsByNamespace: { readonly [Name in Namespace]: CallDescriptions<Rookery[Name]> } = {
  records: {
    set: activity({ type: text }, { values: textOrTexts }, options('publishing')),
    add: activity({ type: text }, { values: textOrTexts }, options('publishing')),
    remove: activity({ type: text }, options('publishing')),
    renew: activity(options('publishing')),
  },
  groups: {
    list: passive(),
    create: activity({ title: text }, { members: listValidator(text) }, options('creatingGroup')),
    send: activity({ group: text }, { text }, options('sending')),
    sendFile: activity({ group: text }, { file: object }, options('sendingFile')),
    invite: activity({ group: text }, { names: listValidator(text) }, options('timed')),
    remove: activity({ group: text }, { name: text }, options('timed')),
    changeRoles: activity(
      { group: text },
      { change: optionsSchemaOf('changingRoles') },
      options('timed'),
    ),
    rename: activity({ group: text }, { title: text }, options('timed')),
    setPicture: activity({ group: text }, { picture: bytes }),
    picture: passive({ group: text }),
    notes: activity(),
    leave: activity({ group: text }, options('timed')),
    accept: activity({ group: text }),
    dismiss: passive({ group: text }),
    recreate: activity({ group: text }, { reason: text }),
    link: passive({ group: text }),
    changeLink: activity({ group: text }, options('linking')),
    join: activity({ link: text }),
    joining: passive(),
    forgetJoining: passive({ key: text }),
    letIn: activity({ group: text }, { name: text }, options('timed')),
    turnAway: passive({ group: text }, { name: text }),
  },
  contacts: {
    list: passive(),
    check: activity({ name: text }, options('timed')),
    lookAlikes: passive({ name: text }),
    safetyNumber: passive({ name: text }),
    accept: activity({ name: text }),
    dismiss: passive({ name: text }),
    block: activity({ name: text }),
    unblock: activity({ name: text }),
    reportRecipient: activity(options('timed')),
    report: activity({ name: text }, { to: text }, options('reporting')),
  },
  profiles: {
    own: passive(),
    set: activity(options('profile')),
    list: passive(),
    picture: passive({ name: text }),
  },
  devices: {
    list: activity(options('timed')),
    labels: passive(),
    rename: passive({ device: bytes }, { name: text }),
    request: passive({ name: text }),
    requests: passive(),
    joined: activity({ name: text }, options('waiting')),
    add: activity({ code: text }, options('changing')),
    remove: activity({ key: bytesOrCallback }, options('changing')),
    lost: activity(options('losing')),
    toBring: passive(),
    bring: activity({ device: bytes }),
    bringing: passive(),
    stopBringing: activity({ device: bytes }),
  },
  homeNodes: {
    list: activity(options('timed')),
    add: activity(options('adding')),
    remove: activity({ node: bytesOrCallback }, options('leaving')),
    move: activity({ from: bytesOrCallback }, options('moving')),
  },
  federationRecovery: {
    status: passive(),
    check: activity(options('checkingRecovery')),
    accept: activity({ fingerprint: text }, options('timed')),
    acceptName: passive({ name: text }),
    repeatChanges: activity({ name: text }, options('repeating')),
  },
  nameWarnings: {
    list: passive(),
    dismiss: passive({ id: text }),
  },
  polls: {
    checkAge: activity(options('checkingAge')),
    create: activity({ question: text }, { choices: listValidator(text) }, options('asking')),
    open: activity({ link: text }, options('timed')),
    list: passive(),
    vote: activity({ link: text }, { choice: count }, options('voting')),
    count: activity({ link: text }, options('timed')),
  },
  passes: {
    create: activity({ what: text }, options('serving')),
    draw: activity({ serviceFile: text }, options('drawing')),
  },
}
