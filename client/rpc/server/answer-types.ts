/** The types of all JSON-RPC results and notifications. `answer-schemas.ts` is generated from them. */
import type {
  contactData,
  deviceData,
  historyTransferData,
  pollData,
  settledHomeData,
} from '../answers/json-results.js'
import type { conversationData, joinRequestData } from '../answers/message-data.js'
import type { certificateData } from '../answers/name-data.js'
import type { nodeData } from '../answers/node-data.js'
import type { NymchatAnswer, NymchatMessageData, NymchatMethod } from '../nymchat/requests.js'
import type { Told } from '../progress.js'
import type { HomeEvent } from './home-events.js'
import type { fileProgressData, Method, messageDataWithPosition, ResultOf } from './methods.js'
import type { settingsData } from './rpc-service.js'
import type { writeBackup } from './write-backup.js'

type Nothing = Readonly<Record<never, never>>

/** The result type of each method. */
export type Answers = { readonly [Name in Method]: ResultOf<Name> } & {
  readonly [Name in NymchatMethod]: NymchatAnswer<Name>
} & {
  readonly settings: Awaited<ReturnType<typeof settingsData>>
  readonly backup: Awaited<ReturnType<typeof writeBackup>>
  readonly subscribe: Nothing
  readonly unsubscribe: Nothing
  readonly 'nymchat.subscribe': Nothing
}

/** The parameter type of each notification. */
export type Notifications = {
  readonly [Event in HomeEvent as Event['kind']]: Event['data']
} & {
  readonly progress: Told
  readonly ready: Nothing
  readonly 'nymchat.text': NymchatMessageData
}

/**
 * The objects that occur in several results, under the names that the manual gives them. An object is listed before
 * those that contain it.
 */
export interface Objects {
  readonly registration: ReturnType<typeof certificateData>
  readonly node: ReturnType<typeof nodeData>
  readonly home: ReturnType<typeof settledHomeData>
  readonly message: ReturnType<typeof messageDataWithPosition>
  readonly conversation: ReturnType<typeof conversationData>
  readonly joining: ReturnType<typeof joinRequestData>
  readonly poll: ReturnType<typeof pollData>
  readonly contact: ReturnType<typeof contactData>
  readonly transfer: ReturnType<typeof historyTransferData>
  readonly file: ReturnType<typeof fileProgressData>
  readonly device: ReturnType<typeof deviceData>
  readonly 'sent-message': ResultOf<'send'>
  readonly 'nymchat-text': NymchatMessageData
}
