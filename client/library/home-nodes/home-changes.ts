/** Changes of the home nodes of a name: only who answers comes in, and what waits at one that is left is fetched. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { homeNodesMax } from '../../../proto/limits.js'
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { drawHomes } from '../../core/names/drawing-homes.js'
import type { Deadline } from '../../core/waiting.js'
import { withNodeOf } from '../../messaging/mail/home-nodes.js'
import type { HomeState } from '../../messaging/mail/mail.js'
import type { Messenger } from '../../messaging/messenger.js'
import { type Answer, answerTo, shortKey } from './nodes.js'

type NodeKeys = readonly Uint8Array[]

/** Whoever is asked which home nodes there may be. */
export interface Asking {
  readonly client: Client
  /** Of one question, from now on. */
  readonly deadline: () => Deadline
}

export function answerOf({ client, deadline }: Asking, node: Uint8Array): Promise<Answer> {
  const context = contextOf(client)
  return answerTo(() =>
    withNodeOf(context, node, deadline(), 1, async ({ address }, share) => {
      const startedMs = performance.now()
      await context.federation.ask(address, { kind: 'ping' }, share)
      return performance.now() - startedMs
    }),
  )
}

/** @param wanted how many more; 0: as many as there is room for @throws ClientError `invalid-input` */
export function expectRoom(before: NodeKeys, wanted: number): void {
  const room = homeNodesMax - before.length
  if (room > 0 && wanted <= room) return
  const sentence = `A name can have at most ${homeNodesMax} home nodes. You already have ${before.length}.`
  throw new ClientError('invalid-input', sentence)
}

/**
 * @param nodes members; none: some that answer are drawn, as many as there is room for
 * @throws ClientError `timeout` when one does not answer: nobody could leave anything there
 */
export async function homesWith(
  asking: Asking,
  before: NodeKeys,
  nodes: NodeKeys,
): Promise<NodeKeys> {
  if (nodes.length === 0) return [...before, ...(await drawn(asking, before))]
  const after = [...before]
  for (const node of nodes) {
    if (!hasNode(after, node)) after.push(await expectAnswer(asking, node))
  }
  return after
}

/** @throws ClientError `invalid-input` */
export function homesWithout(before: NodeKeys, gone: Uint8Array): NodeKeys {
  if (before.length > 1) return before.filter((one) => !equalBytes(one, gone))
  throw new ClientError('invalid-input', 'This is your only home node.')
}

/**
 * @param to a member, which takes the place of `from`; undefined: one that answers is drawn
 * @throws ClientError `timeout`, `invalid-input`
 */
export async function homesMoved(
  asking: Asking,
  before: NodeKeys,
  from: Uint8Array,
  to: Uint8Array | undefined,
): Promise<NodeKeys> {
  if (to !== undefined && hasNode(before, to)) {
    const sentence = `${shortKey(to)} is already one of your home nodes.`
    throw new ClientError('invalid-input', sentence)
  }
  const [next] =
    to === undefined ? await drawn(asking, before, 1) : [await expectAnswer(asking, to)]
  return before.map((node) => (next !== undefined && equalBytes(node, from) ? next : node))
}

export function hasNode(nodes: NodeKeys, node: Uint8Array): boolean {
  return nodes.some((one) => equalBytes(one, node))
}

/** @throws ClientError `timeout` when no other member answers */
async function drawn(
  { client, deadline }: Asking,
  before: NodeKeys,
  count = homeNodesMax - before.length,
): Promise<NodeKeys> {
  const nodes = await drawHomes(contextOf(client), before, deadline(), count)
  if (nodes.length > 0) return nodes
  throw new ClientError('timeout', 'No other member of the federation answers right now.')
}

/** @throws ClientError `timeout` */
async function expectAnswer(asking: Asking, node: Uint8Array): Promise<Uint8Array> {
  const answer = await answerOf(asking, node)
  if (answer.answers) return node
  throw new ClientError('timeout', `${shortKey(node)} does not answer: ${answer.reason}`)
}

export interface HomeChange {
  readonly before: NodeKeys
  readonly after: NodeKeys
  /** Has them registered. @returns whether anything had to be changed */
  readonly update: () => Promise<boolean>
  /** Works with the messenger of the name. */
  readonly withMessenger: (work: (messenger: Messenger) => Promise<boolean>) => Promise<boolean>
  /** Takes all that waits for us. */
  readonly fetchAll: (messenger: Messenger) => Promise<unknown>
  /** @param loss what leaving a silent node may cost, as a sentence without its end @throws what keeps us there */
  readonly expectLeavable: (silent: HomeState, loss: string) => Promise<void>
}

/**
 * What waits in a mailbox that is left is fetched before, and what came there meanwhile after.
 * @returns whether anything had to be changed
 */
export async function changeHomes(change: HomeChange): Promise<boolean> {
  const { before, after, update, withMessenger, fetchAll, expectLeavable } = change
  const left = before.filter((node) => !hasNode(after, node))
  if (left.length === 0) return update()
  return withMessenger(async (messenger) => {
    await fetchWhatCan(() => fetchAll(messenger))
    const silent = messenger.homes.find(
      ({ node, state }) => hasNode(left, node) && state !== 'live',
    )
    if (silent !== undefined) {
      const loss = `${shortKey(silent.node)} does not answer. Messages stored there would be lost`
      await expectLeavable(silent, loss)
    }
    const isChanged = await update()
    // Those who write look the name up once in some minutes.
    await fetchWhatCan(() => fetchAll(messenger))
    return isChanged
  })
}

/** Homes that do not answer are told of by their state. */
async function fetchWhatCan(fetchAll: () => Promise<unknown>): Promise<void> {
  try {
    await fetchAll()
  } catch (error) {
    if (!(error instanceof ClientError) || error.code === 'aborted') throw error
  }
}
