/** The membership commands: `card`, `propose`, `proposals`, `approve`, `join` and `manifest`. See docs/protocol/epochs.md. */
import { existsSync } from 'node:fs'
import { quoteForShell } from '../../client/platform/command-line/shell-commands.js'
import { dataPaths } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { approveGenesis, joinAsFounder } from '../membership/found-from-cards.js'
import {
  formatGenesisFile,
  readCardFile,
  readGenesisFile,
  readJsonFile,
  readUnverifiedManifests,
  writeGenesisFile,
} from '../membership/genesis-file.js'
import { MembershipError } from '../membership/members-count.js'
import type { MembershipAnswer } from '../membership/membership.js'
import type { ProposalSummary } from '../membership/proposal-summary.js'
import { askOperatorJson } from '../operator/client.js'
import { formatMember, type MemberLabel } from '../orders/labels.js'
import type { OrderAnswer } from '../orders/order-commands.js'
import {
  askRunningNode,
  formatDataOption,
  requireInitialisedDataPaths,
  withReadOnlyStore,
} from './node-directory.js'
import { type CliOptions, dataDirectoryOf, UsageError } from './options.js'
import { orderChanges, proposeOrder, reportOrderOutcome } from './orders.js'
import { readExistingPassphrase } from './passphrases.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export async function printMemberCard(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const output = await askRunningNode(requireInitialisedDataPaths(cliOptions), 'card')
  terminal.data(JSON.stringify(output, undefined, json ? 0 : 2))
  return exitCodes.done
}

/**
 * Proposes an order or the next manifest with this node's approval. If a manifest needs more approvals, writes it to a
 * file for the other operators.
 */
export async function proposeChange(
  cliOptions: CliOptions,
  change: string,
  items: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  if (orderChanges.includes(change)) return proposeOrder(cliOptions, change, items, json, terminal)
  const paths = requireInitialisedDataPaths(cliOptions)
  const out = newOutputPath(cliOptions)
  const request = { change, ...parseChangeArguments(cliOptions, change, items) }
  const answer = (await askRunningNode(paths, 'propose', request)) as unknown as MembershipAnswer
  const file = out ?? `proposal-${answer.epoch}-${Date.now()}.json`
  return reportProposalOutcome(answer, file, json, terminal)
}

/**
 * Returns the path given with `--out`, if any.
 * @throws UsageError if that file already exists
 */
function newOutputPath(cliOptions: CliOptions): string | undefined {
  const out = cliOptions.text('out')
  if (out !== undefined && existsSync(out)) throw new UsageError(`${out} already exists.`)
  return out
}

function parseChangeArguments(cliOptions: CliOptions, change: string, items: readonly string[]) {
  switch (change) {
    case 'add':
      return { cards: items.map(readCardFile) }
    case 'remove':
      return { nodeKeys: items }
    case 'replace':
      return { nodeKeys: items.slice(0, 1), cards: items.slice(1).map(readCardFile) }
    case 'policy':
      return { policy: parsePolicyOptions(cliOptions) }
    case 'renew':
      return {}
    default:
      throw new UsageError(
        `Unknown change: ${change}. Use add, remove, replace, policy, renew, suspend, lift or label.`,
      )
  }
}

function parsePolicyOptions(cliOptions: CliOptions): object {
  const policy = {
    ...(cliOptions.has('names') && { names: cliOptions.text('names') }),
    ...(cliOptions.has('admission-bits') && { admissionBits: cliOptions.get('admission-bits') }),
    ...(cliOptions.has('quarantine-days') && {
      quarantineMs: cliOptions.get('quarantine-days') * 86_400_000,
    }),
  }
  if (Object.keys(policy).length > 0) return policy
  throw new UsageError('Missing policy change. Use --names, --admission-bits or --quarantine-days.')
}

export async function printOpenProposals(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const { proposals, labels } = await listOpenProposals(cliOptions)
  if (json) terminal.data(JSON.stringify({ proposals }))
  else if (proposals.length === 0) terminal.notice('There are no open proposals.')
  else {
    terminal.data(proposals.map((one) => formatProposal(one, labels)).join('\n\n'))
    if (proposals.some(({ isApprovedHere }) => !isApprovedHere)) {
      terminal.notice(`To approve one: rookery-node approve ID ${formatDataOption(cliOptions)}`)
    }
  }
  return exitCodes.done
}

async function listOpenProposals(cliOptions: CliOptions): Promise<{
  readonly proposals: readonly ProposalSummary[]
  readonly labels: readonly MemberLabel[]
}> {
  const answer = await askRunningNode(requireInitialisedDataPaths(cliOptions), 'proposals')
  return {
    proposals: answer.proposals as ProposalSummary[],
    labels: answer.labels as MemberLabel[],
  }
}

function formatProposal(proposal: ProposalSummary, labels: readonly MemberLabel[]): string {
  const { id, changes, approvedBy, needed, isApprovedHere, expiresAtMs, notes } = proposal
  const approvers = approvedBy.map((nodeKey) => formatMember(nodeKey, labels)).join(', ')
  const day = new Date(expiresAtMs).toISOString().slice(0, 10)
  const lines = [
    ...changes,
    `${approvedBy.length} of ${needed} approvals: ${approvers}. You have ${isApprovedHere ? '' : 'not '}approved it.`,
    proposal.kind === 'order'
      ? `It can be approved until ${day}, unless the members or the policy change first.`
      : `It is listed until ${day}. Approvals stay valid until another change takes effect.`,
    ...notes.map((note) => `note: ${note}`),
  ]
  return [id, ...lines.map((line) => `  ${line}`)].join('\n')
}

/**
 * Adds this node's approval to a proposal, or to the genesis of a federation that is being founded.
 * @param file The path of a file, or the id of a proposal.
 */
export async function approveProposalOrGenesis(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const isId = /^[0-9a-f]{32}$/.test(file)
  if (isId && !existsSync(file))
    return approveAtNode(cliOptions, { id: file }, undefined, json, terminal)
  const parsed = readJsonFile(file)
  if (parsed.rookery === 'genesis') return approveGenesisFile(cliOptions, file, json, terminal)
  // A hostile member could name a file after a harmless proposal, and put another one into it.
  if (isId && (await listOpenProposals(cliOptions)).proposals.some(({ id }) => id === file)) {
    throw new UsageError(
      `${file} is both a file and the id of a proposal, and they may differ. Move the file away to approve the listed proposal.`,
    )
  }
  return approveAtNode(cliOptions, { proposal: parsed }, file, json, terminal)
}

/** @param file The file to write unless `--out` names another. Members of earlier versions need a file. */
async function approveAtNode(
  cliOptions: CliOptions,
  request: { readonly id: string } | { readonly proposal: unknown },
  file: string | undefined,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  const out = newOutputPath(cliOptions) ?? file
  const answer = await askRunningNode(paths, 'approve', request)
  return answer.kind === 'order'
    ? reportOrderOutcome(answer as unknown as OrderAnswer, json, terminal)
    : reportProposalOutcome(answer as unknown as MembershipAnswer, out, json, terminal)
}

/** @param file The file to write while the proposal is open, if any. */
function reportProposalOutcome(
  answer: MembershipAnswer,
  file: string | undefined,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const { id, proposal, outcome, epoch, approvals, needed, notes, quorumReason } = answer
  if (proposal !== undefined && file !== undefined) {
    writeDurably(file, `${JSON.stringify(proposal, undefined, 2)}\n`, { replace: true })
  }
  const written = proposal === undefined ? {} : { file }
  if (json)
    terminal.data(
      JSON.stringify({ ...written, id, outcome, epoch, approvals, needed, notes, quorumReason }),
    )
  for (const note of notes) terminal.notice(`note: ${note}`)
  if (json) return exitCodes.done
  if (outcome === 'decided') terminal.data(`The change is in effect (epoch ${epoch}).`)
  else terminal.data(file ?? id)
  const command = `rookery-node approve ${file === undefined ? id : quoteForShell(file)}`
  if (quorumReason !== undefined) terminal.notice(`warning: ${quorumReason}`)
  if (outcome === 'undecided' && quorumReason !== undefined) {
    terminal.notice('The change is approved but not in effect. It needs a quorum that can vote.')
  } else if (outcome === 'undecided') {
    terminal.notice(
      `Enough approvals, but the change is not in effect yet; to check, run: rookery-node status. It needs ${needed} ` +
        'running members that can vote and whose operators have approved it. An operator who has not approved it, or ' +
        `did so before upgrading the node, runs: ${command}`,
    )
  } else if (outcome === 'incomplete') {
    terminal.notice(`${approvals} of ${needed} approvals. Next operator: ${command}`)
    // A node that still runs an earlier version answers without an id.
    if (file !== undefined && id !== undefined)
      terminal.notice(`Or, without the file: rookery-node approve ${id}`)
  }
  return exitCodes.done
}

function approveGenesisFile(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const [genesis, ...later] = readUnverifiedManifests(file)
  if (genesis === undefined || later.length > 0 || genesis.manifest.epoch !== 0) {
    throw new MembershipError(`${file} is not a genesis awaiting approval.`)
  }
  const approved = approveGenesis(
    dataDirectoryOf(cliOptions),
    genesis,
    readExistingPassphrase(cliOptions),
  )
  writeGenesisFile(file, [approved], { replace: true })
  const needed = approved.manifest.members.length
  const approvals = approved.approvals.length
  if (json) terminal.data(JSON.stringify({ file, approvals, needed }))
  else {
    terminal.data(file)
    const next = approvals < needed ? 'approve' : 'join'
    const dataOption = next === 'join' ? ` ${formatDataOption(cliOptions)}` : ''
    terminal.notice(
      `${approvals} of ${needed} approvals. Next: rookery-node ${next} ${quoteForShell(file)}${dataOption}`,
    )
  }
  return exitCodes.done
}

/** Installs a genesis that all founders have approved in this member's store. */
export function installApprovedGenesis(
  cliOptions: CliOptions,
  file: string,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const directory = dataDirectoryOf(cliOptions)
  const { nodeKey } = dataPaths(directory)
  if (!existsSync(nodeKey)) {
    throw new UsageError(
      `${directory} has no keys. Create them: rookery-node init --member ${formatDataOption(cliOptions)}`,
    )
  }
  const [genesis] = readUnverifiedManifests(file)
  if (genesis === undefined) throw new RangeError('A genesis file has a genesis')
  const federationId = joinAsFounder(directory, genesis)
  terminal.data(json ? JSON.stringify({ federationId, dataDirectory: directory }) : federationId)
  if (!json)
    terminal.notice(
      `The node is a member. Start it: rookery-node start ${formatDataOption(cliOptions)}`,
    )
  return exitCodes.done
}

/** Exports the chain of manifests as a genesis file, from which a new node or client can start. */
export async function exportManifestChain(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = requireInitialisedDataPaths(cliOptions)
  const out = newOutputPath(cliOptions)
  const running = await askOperatorJson(paths.operatorSocket, 'manifest')
  if (out !== undefined) {
    if (running === undefined) {
      writeGenesisFile(
        out,
        withReadOnlyStore(paths, (store) => store.manifests()),
      )
    } else {
      writeDurably(out, `${JSON.stringify(running, undefined, 2)}\n`, { replace: false })
    }
    const chain = readGenesisFile(out, nodeSignatures)
    if (json) terminal.data(JSON.stringify({ file: out, epoch: chain.length - 1 }))
    else terminal.notice(`Wrote the verified manifests up to epoch ${chain.length - 1} to ${out}`)
    return exitCodes.done
  }
  const output =
    running ?? JSON.parse(formatGenesisFile(withReadOnlyStore(paths, (s) => s.manifests())))
  terminal.data(JSON.stringify(output, undefined, json ? 0 : 2))
  return exitCodes.done
}
