/** Asks nodes for the delivery state of an envelope that we have sent. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { DeliveryState } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import type { ClientError } from '../../core/errors.js'
import { mostInformativeError, rethrowUnlessNextNodeHelps } from '../../core/requests/failures.js'
import { withNodeByKey } from './home-nodes.js'
import type { OutgoingEnvelope } from './mail.js'
import type { RecipientDirectory } from './recipient-directory.js'

/**
 * The states from least to most informative. `stored` outranks `expired`, because one home node may still have an
 * envelope that has expired at another.
 */
const statesByPrecedence: readonly DeliveryState[] = [
  'unknown',
  'queued',
  'expired',
  'stored',
  'fetched',
]

interface NodeAnswer {
  readonly isHome: boolean
  readonly state: DeliveryState
}

/**
 * Asks the home node that accepted an envelope. Unless that node has it or has handed it out, the recipient's other
 * home nodes are asked too. If a relay accepted the envelope, all of them are asked at once.
 * @throws ClientError if no node answers, or `unknown-name` if the recipient is not registered
 */
export async function fetchDeliveryState(
  context: Context,
  recipients: RecipientDirectory,
  { recipient, messageId }: Pick<OutgoingEnvelope, 'recipient' | 'messageId'>,
  receiptKey: Uint8Array,
  acceptedBy: Uint8Array | undefined,
  deadline: Deadline,
): Promise<DeliveryState> {
  const { homeNodes } = await recipients.find(recipient, deadline)
  const others =
    acceptedBy && !homeNodes.some((node) => equalBytes(node, acceptedBy)) ? [acceptedBy] : []
  const failures: ClientError[] = []
  const acceptingHome = homeNodes.find(
    (node) =>
      acceptedBy && equalBytes(node, acceptedBy) && !context.federation.timedOutInLastMinute(node),
  )
  const askAll = async (about: Context): Promise<(NodeAnswer | undefined)[]> => {
    const first =
      acceptingHome && (await askNodeForDeliveryState(about, acceptingHome, { isHome: true }))
    if (first?.state === 'stored' || first?.state === 'fetched') return [first]
    const rest = homeNodes.filter((node) => node !== acceptingHome)
    return Promise.all([
      first,
      ...rest.map((node) => askNodeForDeliveryState(about, node, { isHome: true })),
      ...others.map((node) => askNodeForDeliveryState(about, node, { isHome: false })),
    ])
  }
  const answers = await context.apart(recipient, deadline, askAll)
  const states = answers.filter((one) => one !== undefined)
  if (states.length === 0) throw mostInformativeError(failures)
  return combineAnswers(states)

  async function askNodeForDeliveryState(
    about: Context,
    node: Uint8Array,
    { isHome }: Pick<NodeAnswer, 'isHome'>,
  ): Promise<NodeAnswer | undefined> {
    try {
      return await withNodeByKey(about, node, deadline, 1, async ({ address }, share) => {
        const body = { kind: 'status', recipient, messageId, receiptKey } as const
        return { isHome, state: (await about.federation.ask(address, body, share)).body.state }
      })
    } catch (error) {
      failures.push(rethrowUnlessNextNodeHelps(error))
      return undefined
    }
  }
}

/**
 * Combines the answers of several nodes. A home node that has had the envelope knows more than a relay, so its answer
 * wins.
 */
function combineAnswers(answers: readonly NodeAnswer[]): DeliveryState {
  const stateAtHomes = mostAdvancedState(answers.filter(({ isHome }) => isHome))
  const isKnown = stateAtHomes !== 'unknown' && stateAtHomes !== 'queued'
  return isKnown ? stateAtHomes : mostAdvancedState(answers)
}

function mostAdvancedState(answers: readonly NodeAnswer[]): DeliveryState {
  const states = answers.map(({ state }) => state)
  return statesByPrecedence.findLast((state) => states.includes(state)) ?? 'unknown'
}
