/**
 * The `home` commands: list and change the home nodes, which store messages for a name. They are listed in its
 * registration, so a change needs the owner key.
 */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { ClientError, keyPrefixHex } from '../../library/helpers.js'
import type { homeNodeData } from '../../rpc/answers/json-results.js'
import { toReportableFailure, withUsageErrors } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { askYesOrNo } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { addHomeOption } from '../suggested-commands.js'
import { logInAndReportReachability } from './reachability.js'

export interface HomeNodeOptions {
  /** The user's name to act as. If undefined, the home's only name. */
  readonly as: string | undefined
}

export interface RemoveHomeNodeOptions extends HomeNodeOptions {
  /** Whether to remove a node that does not answer without asking for confirmation. */
  readonly yes: boolean
}

/** Lists the home nodes and whether they answer. It needs no passphrase. */
export function showHomeNodes(context: CommandContext, { as }: HomeNodeOptions): Promise<ExitCode> {
  return withHomeCalls(context, { as, uses: 'names' }, async ({ name, ask }) => {
    context.feedback.doing('Checking your home nodes')
    const { homes } = await ask('homeNodes.list', {})
    context.feedback.done()
    const isReached = homes.some(({ answers }) => answers)
    context.print({ ok: isReached, name, homes }, [
      ...formatLabelValueTable([
        ['name', name],
        ['home nodes', homes.length === 0 ? 'none' : homes.map(formatHomeNode)],
      ]),
      ...adviceForHomeNodes(homes).map((one) => addHomeOption(one, context.options.typedHome)),
    ])
    return isReached ? exitCodes.ok : exitCodes.timeout
  })
}

function formatHomeNode({ node, ...answer }: ReturnType<typeof homeNodeData>): string {
  const status = answer.answers ? `answers, in ${answer.ms} ms` : `no answer: ${answer.reason}`
  const left = answer.hasLeft ? 'has left the federation; ' : ''
  return `${keyPrefixHex(hexToBytes(node))}  ${left}${status}`
}

function adviceForHomeNodes(homes: readonly ReturnType<typeof homeNodeData>[]): string[] {
  const former = homes.find(({ hasLeft }) => hasLeft)
  if (former !== undefined) {
    return [`Replace the node that has left: rookery home move ${former.node.slice(0, 16)}`]
  }
  const count = homes.length
  if (count === 0) return ['This name cannot receive messages. Add home nodes: rookery home add']
  if (count > 1) return []
  return [
    'You have only one home node. If it fails, you get no messages. Add more: rookery home add',
  ]
}

/**
 * Adds home nodes.
 * @param nodes The nodes as `rookery nodes` shows them. If empty, the free slots are filled with random members that
 *   answer.
 */
export function runAddHomeNodes(
  context: CommandContext,
  nodes: readonly string[],
  { as }: HomeNodeOptions,
): Promise<ExitCode> {
  const advice = 'Remove one (rookery home remove NODE) or replace it (rookery home move NODE).'
  return withHomeCalls(context, { as }, async ({ ask }) => {
    context.feedback.doing(
      nodes.length === 0 ? 'Looking for nodes that answer' : 'Checking the node',
    )
    return printChangedHomeNodes(
      context,
      await withUsageErrors(() => ask('homeNodes.add', { nodes }), advice),
    )
  })
}

export function runRemoveHomeNode(
  context: CommandContext,
  node: string,
  options: RemoveHomeNodeOptions,
): Promise<ExitCode> {
  return removeConfirmingIfUnreachable(context, options, ({ ask }, { leaveSilent }) =>
    withUsageErrors(
      () => ask('homeNodes.remove', { node, leaveSilent }),
      'Add another one first: rookery home add',
    ),
  )
}

/**
 * Replaces a home node.
 * @param to The new node. If undefined, a random member that answers.
 */
export function runMoveHomeNode(
  context: CommandContext,
  from: string,
  to: string | undefined,
  options: RemoveHomeNodeOptions,
): Promise<ExitCode> {
  const nodes = { from, ...(to !== undefined && { to }) }
  return removeConfirmingIfUnreachable(context, options, ({ ask }, { leaveSilent }) =>
    withUsageErrors(() => ask('homeNodes.move', { ...nodes, leaveSilent })),
  )
}

type Change = ResultOf<'homeNodes.add'>

/**
 * Runs a change that removes a home node. If that node does not answer, the user is asked for confirmation, and the
 * change is requested again.
 */
function removeConfirmingIfUnreachable(
  context: CommandContext,
  { as, yes }: RemoveHomeNodeOptions,
  change: (calls: HomeCalls, how: { readonly leaveSilent: boolean }) => Promise<Change>,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) => {
    context.feedback.doing('Getting new messages')
    try {
      return await printChangedHomeNodes(context, await change(calls, { leaveSilent: yes }))
    } catch (error) {
      const failure = toReportableFailure(error)
      if (failure?.details?.silentNode === undefined) throw error
      await confirmSilentRemoval(context, failure.message.replace(/\.$/, ''))
    }
    context.feedback.doing('Getting new messages')
    return printChangedHomeNodes(context, await change(calls, { leaveSilent: true }))
  })
}

/**
 * Asks whether to remove a node that does not answer, which loses the messages stored there.
 * @throws ClientError `timeout` if the user does not confirm
 */
async function confirmSilentRemoval(context: CommandContext, loss: string): Promise<void> {
  context.feedback.done()
  if (await askYesOrNo(context, `${loss}. Remove it anyway`)) return
  throw new ClientError('timeout', `${loss}. Try again later, or remove it anyway with --yes.`)
}

async function printChangedHomeNodes(
  context: CommandContext,
  { name, changed, homeNodes, homes }: Change,
): Promise<ExitCode> {
  context.feedback.done()
  context.print({ ok: true, name, changed, homes: homeNodes.map((node) => ({ node })) }, [
    ...formatLabelValueTable([
      ['name', name],
      ['home nodes', homeNodes.map((node) => keyPrefixHex(hexToBytes(node)))],
    ]),
    changed ? 'Changed.' : 'Nothing to change.',
  ])
  if (changed) await logInAndReportReachability(context, name, async () => homes)
  return exitCodes.ok
}
