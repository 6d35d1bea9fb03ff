/**
 * The `home` commands: list and change the home nodes, which store messages for a name. They are listed in its
 * registration, so a change needs the owner key.
 */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { ClientError, shortKey } from '../../library/helpers.js'
import type { homeNodeData } from '../../rpc/answers/answer-data.js'
import { asTyped, failureOf } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import { table } from '../../tui/text/table.js'
import { confirm } from '../confirm.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withCalls } from '../home-calls.js'
import { forHome } from '../next-steps.js'
import type { Running } from '../running.js'
import { tellReachable } from './becoming-reachable.js'

export interface HomeOptions {
  /** The user's name to act as. If undefined, the home's only name. */
  readonly as: string | undefined
}

export interface LeavingOptions extends HomeOptions {
  /** Whether to remove a node that does not answer without asking for confirmation. */
  readonly yes: boolean
}

/** Lists the home nodes and whether they answer. It needs no passphrase. */
export function showHomes(running: Running, { as }: HomeOptions): Promise<ExitCode> {
  return withCalls(running, { as, uses: 'names' }, async ({ name, ask }) => {
    running.feedback.doing('Checking your home nodes')
    const { homes } = await ask('homeNodes.list', {})
    running.feedback.done()
    const isReached = homes.some(({ answers }) => answers)
    running.print({ ok: isReached, name, homes }, [
      ...table([
        ['name', name],
        ['home nodes', homes.length === 0 ? 'none' : homes.map(homeText)],
      ]),
      ...adviceFor(homes.length).map((one) => forHome(one, running.options.typedHome)),
    ])
    return isReached ? exitCodes.ok : exitCodes.timeout
  })
}

function homeText({ node, ...answer }: ReturnType<typeof homeNodeData>): string {
  const said = answer.answers ? `answers, in ${answer.ms} ms` : `no answer: ${answer.reason}`
  return `${shortKey(hexToBytes(node))}  ${said}`
}

function adviceFor(count: number): string[] {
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
export function addHomes(
  running: Running,
  nodes: readonly string[],
  { as }: HomeOptions,
): Promise<ExitCode> {
  const advice = 'Remove one (rookery home remove NODE) or replace it (rookery home move NODE).'
  return withCalls(running, { as }, async ({ ask }) => {
    running.feedback.doing(
      nodes.length === 0 ? 'Looking for nodes that answer' : 'Checking the node',
    )
    return report(running, await asTyped(() => ask('homeNodes.add', { nodes }), advice))
  })
}

export function removeHome(
  running: Running,
  node: string,
  options: LeavingOptions,
): Promise<ExitCode> {
  return leaving(running, options, ({ ask }, { leaveSilent }) =>
    asTyped(
      () => ask('homeNodes.remove', { node, leaveSilent }),
      'Add another one first: rookery home add',
    ),
  )
}

/**
 * Replaces a home node.
 * @param to The new node. If undefined, a random member that answers.
 */
export function moveHome(
  running: Running,
  from: string,
  to: string | undefined,
  options: LeavingOptions,
): Promise<ExitCode> {
  const nodes = { from, ...(to !== undefined && { to }) }
  return leaving(running, options, ({ ask }, { leaveSilent }) =>
    asTyped(() => ask('homeNodes.move', { ...nodes, leaveSilent })),
  )
}

type Change = AnswerOf<'homeNodes.add'>

/**
 * Runs a change that removes a home node. If that node does not answer, the user is asked for confirmation, and the
 * change is requested again.
 */
function leaving(
  running: Running,
  { as, yes }: LeavingOptions,
  change: (calls: HomeCalls, how: { readonly leaveSilent: boolean }) => Promise<Change>,
): Promise<ExitCode> {
  return withCalls(running, { as }, async (calls) => {
    running.feedback.doing('Getting new messages')
    try {
      return await report(running, await change(calls, { leaveSilent: yes }))
    } catch (error) {
      const failure = failureOf(error)
      if (failure?.details?.silentNode === undefined) throw error
      await expectLossMeant(running, failure.message.replace(/\.$/, ''))
    }
    running.feedback.doing('Getting new messages')
    return report(running, await change(calls, { leaveSilent: true }))
  })
}

/**
 * Asks whether to remove a node that does not answer, which loses the messages stored there.
 * @throws ClientError `timeout` if the user does not confirm
 */
async function expectLossMeant(running: Running, loss: string): Promise<void> {
  running.feedback.done()
  if (await confirm(running, `${loss}. Remove it anyway`)) return
  throw new ClientError('timeout', `${loss}. Try again later, or remove it anyway with --yes.`)
}

async function report(
  running: Running,
  { name, changed, homeNodes, homes }: Change,
): Promise<ExitCode> {
  running.feedback.done()
  running.print({ ok: true, name, changed, homes: homeNodes.map((node) => ({ node })) }, [
    ...table([
      ['name', name],
      ['home nodes', homeNodes.map((node) => shortKey(hexToBytes(node)))],
    ]),
    changed ? 'Changed.' : 'Nothing to change.',
  ])
  if (changed) await tellReachable(running, name, async () => homes)
  return exitCodes.ok
}
