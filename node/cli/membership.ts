/** The membership commands: `card`, `propose`, `approve`, `join` and `manifest`. See docs/protocol/epochs.md. */
import { existsSync } from 'node:fs'
import { shellWord } from '../../client/platform/command-line/shell-words.js'
import { dataPaths } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { approveGenesis, joinFounded } from '../membership/founding.js'
import {
  formatGenesisFile,
  readCardFile,
  readGenesisFile,
  readJsonFile,
  readManifestsOf,
  writeGenesisFile,
} from '../membership/genesis-file.js'
import { MembershipError } from '../membership/members-count.js'
import type { MembershipAnswer } from '../membership/membership.js'
import { askOperatorJson } from '../operator/client.js'
import { askRunning, initialisedPaths, typedPlace, withStore } from './node-directory.js'
import { type Chosen, dataDirectoryOf, openingPassphraseOf, UsageError } from './options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export async function card(chosen: Chosen, json: boolean, terminal: Terminal): Promise<ExitCode> {
  const told = await askRunning(initialisedPaths(chosen), 'card')
  terminal.data(JSON.stringify(told, undefined, json ? 0 : 2))
  return exitCodes.done
}

/**
 * Proposes the next manifest with this node's approval. If more approvals are needed, writes it to a file for the other
 * operators.
 */
export async function propose(
  chosen: Chosen,
  change: string,
  items: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = initialisedPaths(chosen)
  const out = newFileOf(chosen)
  const given = { change, ...changeOf(chosen, change, items) }
  const answer = (await askRunning(paths, 'propose', given)) as unknown as MembershipAnswer
  const file = out ?? `proposal-${answer.epoch}-${Date.now()}.json`
  return finish(answer, file, json, terminal)
}

/**
 * Returns the path given with `--out`, if any.
 * @throws UsageError if that file already exists
 */
function newFileOf(chosen: Chosen): string | undefined {
  const out = chosen.text('out')
  if (out !== undefined && existsSync(out)) throw new UsageError(`${out} already exists.`)
  return out
}

function changeOf(chosen: Chosen, change: string, items: readonly string[]) {
  switch (change) {
    case 'add':
      return { cards: items.map(readCardFile) }
    case 'remove':
      return { nodeKeys: items }
    case 'replace':
      return { nodeKeys: items.slice(0, 1), cards: items.slice(1).map(readCardFile) }
    case 'policy':
      return { policy: policyOf(chosen) }
    case 'renew':
      return {}
    default:
      throw new UsageError(`Unknown change: ${change}. Use add, remove, replace, policy or renew.`)
  }
}

function policyOf(chosen: Chosen): object {
  const policy = {
    ...(chosen.has('names') && { names: chosen.text('names') }),
    ...(chosen.has('admission-bits') && { admissionBits: chosen.get('admission-bits') }),
    ...(chosen.has('quarantine-days') && {
      quarantineMs: chosen.get('quarantine-days') * 86_400_000,
    }),
  }
  if (Object.keys(policy).length > 0) return policy
  throw new UsageError('Missing policy change. Use --names, --admission-bits or --quarantine-days.')
}

/** Adds this node's approval to a proposal, or to the genesis of a federation that is being founded. */
export async function approve(
  chosen: Chosen,
  file: string,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const parsed = readJsonFile(file)
  if (parsed.rookery === 'genesis') return approveFounding(chosen, file, json, terminal)
  const paths = initialisedPaths(chosen)
  const given = { proposal: parsed }
  const answer = (await askRunning(paths, 'approve', given)) as unknown as MembershipAnswer
  return finish(answer, file, json, terminal)
}

function finish(
  answer: MembershipAnswer,
  file: string,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const { proposal, outcome, epoch, approvals, needed, notes } = answer
  if (proposal !== undefined) {
    writeDurably(file, `${JSON.stringify(proposal, undefined, 2)}\n`, { replace: true })
  }
  const written = proposal === undefined ? {} : { file }
  if (json) terminal.data(JSON.stringify({ ...written, outcome, epoch, approvals, needed, notes }))
  for (const note of notes) terminal.notice(`note: ${note}`)
  if (json) return exitCodes.done
  if (outcome === 'decided') terminal.data(`The change is in effect (epoch ${epoch}).`)
  else terminal.data(file)
  if (outcome === 'undecided') {
    terminal.notice(
      'Enough approvals. The members are applying the change; to check, run: rookery-node status',
    )
  } else if (outcome === 'incomplete') {
    terminal.notice(
      `${approvals} of ${needed} approvals. Next operator: rookery-node approve ${shellWord(file)}`,
    )
  }
  return exitCodes.done
}

function approveFounding(
  chosen: Chosen,
  file: string,
  json: boolean,
  terminal: Terminal,
): ExitCode {
  const [genesis, ...later] = readManifestsOf(file)
  if (genesis === undefined || later.length > 0 || genesis.manifest.epoch !== 0) {
    throw new MembershipError(`${file} is not a genesis awaiting approval.`)
  }
  const approved = approveGenesis(dataDirectoryOf(chosen), genesis, openingPassphraseOf(chosen))
  writeGenesisFile(file, [approved], { replace: true })
  const needed = approved.manifest.members.length
  const approvals = approved.approvals.length
  if (json) terminal.data(JSON.stringify({ file, approvals, needed }))
  else {
    terminal.data(file)
    const next = approvals < needed ? 'approve' : 'join'
    const place = next === 'join' ? ` ${typedPlace(chosen)}` : ''
    terminal.notice(
      `${approvals} of ${needed} approvals. Next: rookery-node ${next} ${shellWord(file)}${place}`,
    )
  }
  return exitCodes.done
}

/** Installs a genesis that all founders have approved in this member's store. */
export function join(chosen: Chosen, file: string, json: boolean, terminal: Terminal): ExitCode {
  const directory = dataDirectoryOf(chosen)
  const { nodeKey } = dataPaths(directory)
  if (!existsSync(nodeKey)) {
    throw new UsageError(
      `${directory} has no keys. Create them: rookery-node init --member ${typedPlace(chosen)}`,
    )
  }
  const [genesis] = readManifestsOf(file)
  if (genesis === undefined) throw new RangeError('A genesis file has a genesis')
  const federationId = joinFounded(directory, genesis)
  terminal.data(json ? JSON.stringify({ federationId, dataDirectory: directory }) : federationId)
  if (!json)
    terminal.notice(`The node is a member. Start it: rookery-node start ${typedPlace(chosen)}`)
  return exitCodes.done
}

/** Exports the chain of manifests as a genesis file, from which a new node or client can start. */
export async function manifest(
  chosen: Chosen,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const paths = initialisedPaths(chosen)
  const out = newFileOf(chosen)
  const running = await askOperatorJson(paths.operatorSocket, 'manifest')
  if (out !== undefined) {
    if (running === undefined) {
      writeGenesisFile(
        out,
        withStore(paths, (store) => store.manifests()),
      )
    } else {
      writeDurably(out, `${JSON.stringify(running, undefined, 2)}\n`, { replace: false })
    }
    const chain = readGenesisFile(out, nodeSignatures)
    if (json) terminal.data(JSON.stringify({ file: out, epoch: chain.length - 1 }))
    else terminal.notice(`Wrote the verified manifests up to epoch ${chain.length - 1} to ${out}`)
    return exitCodes.done
  }
  const told = running ?? JSON.parse(formatGenesisFile(withStore(paths, (s) => s.manifests())))
  terminal.data(JSON.stringify(told, undefined, json ? 0 : 2))
  return exitCodes.done
}
