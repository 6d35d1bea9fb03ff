/**
 * The commands for names and the federation: `init`, `register`, `rotate`, `retire`, `lookup`, `nodes` and `whoami`.
 * Each returns its exit code and throws on failure.
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { formatInvite, newestManifestOf, normalizeName } from '../library/helpers.js'
import { defaultHome } from '../library/home.js'
import type { FederationRecoveryStatus, OwnerKeyLocation } from '../library/index.js'
import { presenceToJson } from '../rpc/answers/node-data.js'
import { exclusiveAccessError, runLocallyOrRemotely } from '../rpc/connection/locked-home.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { ResultOf } from '../rpc/server/methods.js'
import { formatRecoveryStatus } from '../tui/text/federation-recovery.js'
import { formatLabelValueTable } from '../tui/text/table.js'
import type { CommandContext } from './command-context.js'
import { confirmRetirement } from './confirm-retirement.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { formatNodeTable, missingMemberLines } from './format-nodes.js'
import { formatCertificateTable } from './format-results.js'
import { withHomeCalls } from './home-calls.js'
import { fetchInviteWithNotice, parseInviteUrl } from './invite-site.js'
import {
  parseInviterNameFromLink,
  readAndDeleteInviterName,
  saveInviterNameFromLink,
} from './inviter.js'
import { pinSiteFederation } from './known-sites.js'
import { withConnectedClient } from './open-home.js'
import { paperConfirmedText, rotateOwnerKey } from './paper-key.js'
import type { PaperOptions } from './paper-options.js'
import { printLookupResult } from './print-lookup.js'
import { publicNameNotice } from './public-name-notice.js'
import { parseQueryTarget, withQueryCalls } from './query-calls.js'
import { type LookupCommandOptions, lookUpAndSaveProof, proofTargetOf } from './save-proof.js'
import { addHomeOption } from './suggested-commands.js'

const roundToTenth = (ms: number) => Math.round(ms * 10) / 10

export async function runInitCommand(context: CommandContext, input: string): Promise<ExitCode> {
  const site = parseInviteUrl(input)
  const newInvite = site ? formatInvite(await fetchInviteWithNotice(context, site)) : input
  return runLocallyOrRemotely(
    context,
    () => joinFederation(context, newInvite, site),
    async (remote) => {
      throw exclusiveAccessError('rookery init', remote)
    },
  )
}

function joinFederation(
  context: CommandContext,
  newInvite: string,
  site: URL | undefined,
): Promise<ExitCode> {
  return withConnectedClient(context, { newInvite }, async (opened) => {
    const { client, home, connectMs } = opened
    context.feedback.doing('Looking for more nodes')
    const { signal, options } = context
    const nodes = await client.nodes({ timeoutMs: options.timeoutMs, signal })
    const { manifest } = newestManifestOf(client.manifests)
    const recovery = await (await opened.activeName()).federationRecovery.status()
    const isPending = recovery.pending.length > 0
    const hasRecovery = isPending || recovery.accepted || recovery.nodesNeedingInvite > 0
    const recoveryLines = hasRecovery ? formatRecoveryStatus(recovery, 'rookery federation') : []
    const data = {
      ok: true,
      home: home.folder,
      federationId: bytesToHex(client.federationId),
      epoch: manifest.epoch,
      members: manifest.members.length,
      quorum: manifest.quorum,
      nodes: nodes.map(presenceToJson),
      connectMs: roundToTenth(connectMs),
      ...(hasRecovery && { federationRecovery: recovery }),
    }
    saveInviterNameFromLink(home.folder, newInvite)
    if (site) pinSiteFederation(home.folder, site, client)
    context.feedback.done()
    context.print(data, [
      ...formatLabelValueTable([
        ['federation', data.federationId],
        ['epoch', `${data.epoch}, ${countWithNoun(data.members, 'member')}, quorum ${data.quorum}`],
        ['nodes', `${nodes.length} known`],
        ['home', data.home],
        ['verified', verificationText(recovery)],
      ]),
      ...[...recoveryLines, ...(isPending ? [] : ['Next: rookery register NAME'])].map((line) =>
        addHomeOption(line, options.typedHome),
      ),
    ])
    showPublicNameNotice(context)
    return isPending ? exitCodes.undecided : exitCodes.ok
  })
}

/** Says what the list of members rests on. The federation id alone does not vouch for the members after a recovery. */
function verificationText({ pending, accepted }: FederationRecoveryStatus): string {
  if (pending.length > 0) return 'not yet: the recovery below needs your decision'
  if (accepted) return 'up to a recovery: the list of members depends on the recovery below'
  return 'yes: the list of members matches the federation id of the invite'
}

/** Tells the user on stderr that a registration cannot be undone. It asks nothing, so that scripts keep running. */
function showPublicNameNotice({ options, feedback }: CommandContext): void {
  if (!options.json) feedback.show(publicNameNotice)
}

type NameAction = 'register' | 'rotate' | 'retire'

interface NameActionOptions extends PaperOptions {
  readonly invitation?: string | undefined
}

const paperRemarks: Readonly<Partial<Record<OwnerKeyLocation, string>>> = {
  paper: ' (on paper only)',
  pending: ' (a change is not confirmed: keep all sheets, and repeat the command)',
}

const doneTexts: Readonly<Record<NameAction, readonly [changed: string, unchanged: string]>> = {
  register: ['Registered.', 'You already have this name.'],
  rotate: ['The owner key was replaced.', 'Nothing to change.'],
  retire: ['The name is retired.', 'The name is already retired.'],
}

/**
 * Registers, rotates or retires a name, and prints the resulting certificate.
 * @param options `invitation` is the code or link for `register`. The others are for `rotate`.
 */
export function runNameAction(
  context: CommandContext,
  action: NameAction,
  nameInput: string,
  options: NameActionOptions = {},
): Promise<ExitCode> {
  const name = normalizeName(nameInput)
  return withHomeCalls(context, { as: name, isNameless: true }, async (calls) => {
    if (action === 'register') showPublicNameNotice(context)
    const startedMs = performance.now()
    const done = await requestNameChange(context, calls, action, name, options)
    const ms = roundToTenth(performance.now() - startedMs)
    const { changed, regained, ...shown } = done
    const regainedField = regained ? { regained } : {}
    const connectMs = roundToTenth(calls.connectMs)
    context.print({ ok: true, ...shown, changed, ...regainedField, ms, connectMs }, [
      ...formatCertificateTable(done),
      regained ? 'You have the name again.' : doneTexts[action][changed ? 0 : 1],
      ...(done.isOnPaper ? [paperConfirmedText] : []),
    ])
    if (action === 'register') {
      // Imported lazily, like all messaging code, so that other commands start faster.
      const { loginAndReportReachability } = await import('./messaging/reachability.js')
      await loginAndReportReachability(context, calls, name)
      suggestFirstChat(context, name, options.invitation)
    }
    return exitCodes.ok
  })
}

/** Suggests a first message to the friend whose invitation link the new user joined with. */
function suggestFirstChat({ options, feedback }: CommandContext, own: string, link = ''): void {
  const savedInviter = readAndDeleteInviterName(options.home ?? defaultHome())
  const inviter = parseInviterNameFromLink(link) ?? savedInviter
  if (inviter === undefined || inviter === own) return
  feedback.show(`Your link is from '${inviter}'. Say hello: rookery send ${inviter} Hello`)
}

type NameChangeResult = ResultOf<'rotate'> & { readonly isOnPaper?: boolean }

async function requestNameChange(
  context: CommandContext,
  calls: HomeCalls,
  action: NameAction,
  name: string,
  { invitation, ...options }: NameActionOptions,
): Promise<NameChangeResult> {
  const { ask } = calls
  if (action === 'retire') return ask(action, { name })
  if (action === 'rotate') {
    const { result, isOnPaper } = await rotateOwnerKey(context, calls, name, options)
    return { ...result, ...(isOnPaper && { isOnPaper }) }
  }
  // Skip the login, so that the result of the registration is printed before any home node is contacted.
  const { homes, ...registered } = await ask(action, {
    name,
    login: false,
    ...(invitation !== undefined && { invitation }),
  })
  return registered
}

/**
 * Retires a name.
 * @param isConfirmed Skips the confirmation prompt.
 */
export async function retireName(
  context: CommandContext,
  nameInput: string,
  isConfirmed: boolean,
): Promise<ExitCode> {
  const name = normalizeName(nameInput)
  if (!isConfirmed) await confirmRetirement(context, name)
  return runNameAction(context, 'retire', name)
}

export function lookUpAndPrintName(
  context: CommandContext,
  nameInput: string,
  options: LookupCommandOptions,
): Promise<ExitCode> {
  const { name, federation } = parseQueryTarget(nameInput, options.invite)
  const target = proofTargetOf(context, options)
  return withQueryCalls(context, federation, async (calls) => {
    context.feedback.doing('Looking up the name')
    const startedMs = performance.now()
    const found = await (target
      ? lookUpAndSaveProof(calls, name, target)
      : calls.ask('lookup', { name, assurance: options.assurance }))
    const ms = roundToTenth(performance.now() - startedMs)
    context.feedback.done()
    const exitCode = printLookupResult(context, found, {
      ms,
      connectMs: roundToTenth(calls.connectMs),
    })
    if (target && !context.options.json) {
      context.feedback.show(`Wrote ${target.path}. Anybody can verify it with rookery check-proof.`)
    }
    return exitCode
  })
}

/** Lists the nodes whose presence is known, and the members for which there is no presence. */
export function listNodes(context: CommandContext, ask: boolean): Promise<ExitCode> {
  return withHomeCalls(context, { isNameless: true, uses: 'names' }, async (calls) => {
    context.feedback.doing(ask ? 'Checking each node' : 'Getting the list of nodes')
    const { nodes, missing } = await calls.ask('nodes', { ask })
    context.feedback.done()
    const blocks = [...nodes.map(formatNodeTable), ...missing.map(missingMemberLines)]
    context.print(
      { ok: true, nodes, missing },
      blocks.flatMap((lines, i) => (i === 0 ? lines : ['', ...lines])),
    )
    return exitCodes.ok
  })
}

/**
 * Prints the names and keys of this home from certificates that were verified earlier. It needs no network and no
 * passphrase.
 */
export function whoAmI(context: CommandContext): Promise<ExitCode> {
  return withHomeCalls(context, { isNameless: true, uses: 'home' }, async ({ ask }) => {
    const { home, federationId, names } = await ask('whoami', {})
    context.print({ ok: true, home, federationId, names }, [
      ...formatLabelValueTable([
        ['home', home],
        ['federation', federationId],
        ['names', names.length === 0 ? 'none yet' : String(names.length)],
      ]),
      ...names.flatMap((state) => [
        '',
        ...formatLabelValueTable([
          ['name', `${state.name}: ${state.status}`],
          [
            'owner key',
            `${state.fingerprint ?? 'none'}${paperRemarks[state.ownerKeyLocation] ?? ''}`,
          ],
          ['device key here', state.device ?? 'none'],
        ]),
      ]),
    ])
    return exitCodes.ok
  })
}
