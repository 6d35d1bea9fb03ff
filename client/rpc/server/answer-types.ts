/** The types of all JSON-RPC results and notifications. `answer-schemas.ts` is generated from them. */
import type {
  contactToJson,
  deviceToJson,
  historyTransferData,
  pollToJson,
  settledHomeData,
} from '../answers/json-results.js'
import type {
  conversationToJson,
  fileProgressData,
  joinRequestData,
  messageDataWithPosition,
} from '../answers/message-data.js'
import type { certificateToJson } from '../answers/name-data.js'
import type { listedNodeToJson } from '../answers/node-data.js'
import type { NymchatAnswer, NymchatMessageData, NymchatMethod } from '../nymchat/requests.js'
import type { ProgressUpdate } from '../progress.js'
import type { HomeEvent } from './home-events.js'
import type { Method, ResultOf } from './methods.js'
import type { homeSettingsToJson } from './rpc-service.js'
import type { writeBackup } from './write-backup.js'

type Nothing = Readonly<Record<never, never>>

/** The result type of each method. */
export type Answers = { readonly [Name in Method]: ResultOf<Name> } & {
  readonly [Name in NymchatMethod]: NymchatAnswer<Name>
} & {
  readonly settings: Awaited<ReturnType<typeof homeSettingsToJson>>
  readonly backup: Awaited<ReturnType<typeof writeBackup>>
  readonly subscribe: Nothing
  readonly unsubscribe: Nothing
  readonly 'nymchat.subscribe': Nothing
}

/** The parameter type of each notification. */
export type Notifications = {
  readonly [Event in HomeEvent as Event['kind']]: Event['data']
} & {
  readonly progress: ProgressUpdate
  readonly ready: Nothing
  readonly 'nymchat.text': NymchatMessageData
}

/**
 * The objects that occur in several results, under the names that the manual gives them. An object is listed before
 * those that contain it.
 */
export interface SharedResultObjects {
  readonly registration: ReturnType<typeof certificateToJson>
  readonly node: ReturnType<typeof listedNodeToJson>
  readonly home: ReturnType<typeof settledHomeData>
  readonly message: ReturnType<typeof messageDataWithPosition>
  readonly conversation: ReturnType<typeof conversationToJson>
  readonly joining: ReturnType<typeof joinRequestData>
  readonly poll: ReturnType<typeof pollToJson>
  readonly contact: ReturnType<typeof contactToJson>
  readonly transfer: ReturnType<typeof historyTransferData>
  readonly file: ReturnType<typeof fileProgressData>
  readonly device: ReturnType<typeof deviceToJson>
  readonly 'record-set': ResultOf<'resolve'>
  readonly 'sent-message': ResultOf<'send'>
  readonly 'nymchat-text': NymchatMessageData
}
