/** Asks nodes for the delivery state of an envelope that we have sent. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { DeliveryState } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import type { ClientError } from '../../core/errors.js'
import { expectOtherHomeHelps, worstOf } from '../../core/requests/failures.js'
import type { Deadline } from '../../core/waiting.js'
import type { Addressees } from './addressees.js'
import { withNodeOf } from './home-nodes.js'
import type { Letter } from './mail.js'

/**
 * The states from least to most informative. `stored` outranks `expired`, because one home node may still have an
 * envelope that has expired at another.
 */
const byWeight: readonly DeliveryState[] = ['unknown', 'queued', 'expired', 'stored', 'fetched']

interface NodeAnswer {
  readonly isHome: boolean
  readonly state: DeliveryState
}

/**
 * Asks the home node that accepted an envelope. Unless that node has it or has handed it out, the recipient's other
 * home nodes are asked too. If a relay accepted the envelope, all of them are asked at once.
 * @throws ClientError if no node answers, or `unknown-name` if the recipient is not registered
 */
export async function stateOf(
  context: Context,
  addressees: Addressees,
  { recipient, messageId }: Pick<Letter, 'recipient' | 'messageId'>,
  receiptKey: Uint8Array,
  takenBy: Uint8Array | undefined,
  deadline: Deadline,
): Promise<DeliveryState> {
  const { homeNodes } = await addressees.find(recipient, deadline)
  const others = takenBy && !homeNodes.some((node) => equalBytes(node, takenBy)) ? [takenBy] : []
  const failures: ClientError[] = []
  const taker = homeNodes.find(
    (node) => takenBy && equalBytes(node, takenBy) && !context.federation.isSilent(node),
  )
  const askAll = async (about: Context): Promise<(NodeAnswer | undefined)[]> => {
    const first = taker && (await ask(about, taker, { isHome: true }))
    if (first?.state === 'stored' || first?.state === 'fetched') return [first]
    const rest = homeNodes.filter((node) => node !== taker)
    return Promise.all([
      first,
      ...rest.map((node) => ask(about, node, { isHome: true })),
      ...others.map((node) => ask(about, node, { isHome: false })),
    ])
  }
  const answers = await context.apart(recipient, deadline, askAll)
  const states = answers.filter((one) => one !== undefined)
  if (states.length === 0) throw worstOf(failures)
  return joined(states)

  async function ask(
    about: Context,
    node: Uint8Array,
    { isHome }: Pick<NodeAnswer, 'isHome'>,
  ): Promise<NodeAnswer | undefined> {
    try {
      return await withNodeOf(about, node, deadline, 1, async ({ address }, share) => {
        const body = { kind: 'status', recipient, messageId, receiptKey } as const
        return { isHome, state: (await about.federation.ask(address, body, share)).body.state }
      })
    } catch (error) {
      failures.push(expectOtherHomeHelps(error))
      return undefined
    }
  }
}

/**
 * Combines the answers of several nodes. A home node that has had the envelope knows more than a relay, so its answer
 * wins.
 */
function joined(answers: readonly NodeAnswer[]): DeliveryState {
  const ofHomes = furthest(answers.filter(({ isHome }) => isHome))
  const isKnown = ofHomes !== 'unknown' && ofHomes !== 'queued'
  return isKnown ? ofHomes : furthest(answers)
}

function furthest(answers: readonly NodeAnswer[]): DeliveryState {
  const states = answers.map(({ state }) => state)
  return byWeight.findLast((state) => states.includes(state)) ?? 'unknown'
}
