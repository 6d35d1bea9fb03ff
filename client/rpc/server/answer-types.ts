/** The types of all JSON-RPC results and notifications. `answer-schemas.ts` is generated from them. */
import type {
  contactData,
  deviceData,
  historyData,
  pollData,
  settledHomeData,
} from '../answers/answer-data.js'
import type { conversationData, joiningData } from '../answers/message-data.js'
import type { certificateData } from '../answers/name-data.js'
import type { placeData } from '../answers/node-data.js'
import type { NymchatAnswer, NymchatMethod, TextData } from '../nymchat/requests.js'
import type { Told } from '../progress.js'
import type { backUp } from './back-up.js'
import type { HomeEvent } from './home-events.js'
import type { AnswerOf, Method, placedData, progressData } from './methods.js'
import type { settingsData } from './program-service.js'

type Nothing = Readonly<Record<never, never>>

/** The result type of each method. */
export type Answers = { readonly [Name in Method]: AnswerOf<Name> } & {
  readonly [Name in NymchatMethod]: NymchatAnswer<Name>
} & {
  readonly settings: Awaited<ReturnType<typeof settingsData>>
  readonly backup: Awaited<ReturnType<typeof backUp>>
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
  readonly 'nymchat.text': TextData
}

/**
 * The objects that occur in several results, under the names that the manual gives them. An object is listed before
 * those that contain it.
 */
export interface Objects {
  readonly registration: ReturnType<typeof certificateData>
  readonly node: ReturnType<typeof placeData>
  readonly home: ReturnType<typeof settledHomeData>
  readonly message: ReturnType<typeof placedData>
  readonly conversation: ReturnType<typeof conversationData>
  readonly joining: ReturnType<typeof joiningData>
  readonly poll: ReturnType<typeof pollData>
  readonly contact: ReturnType<typeof contactData>
  readonly transfer: ReturnType<typeof historyData>
  readonly file: ReturnType<typeof progressData>
  readonly device: ReturnType<typeof deviceData>
  readonly 'sent-message': AnswerOf<'send'>
  readonly 'nymchat-text': TextData
}
