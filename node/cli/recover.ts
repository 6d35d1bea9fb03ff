/** The steps of `rookery-node recover`. See docs/when-things-go-wrong.md, "The quorum is lost". */

import { existsSync } from 'node:fs'
import { dirname } from 'node:path'
import { quoteForShell } from '../../client/platform/command-line/shell-commands.js'
import { withDiskErrors } from '../../client/platform/files/disk-errors.js'
import { expandTilde } from '../../client/platform/files/folders.js'
import { memberIndexOf } from '../../cluster/recovery/approve.js'
import { describeRegistration, forgeryTestOf } from '../../cluster/recovery/base.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { type ManifestChain, newestManifestOf } from '../../proto/members/manifest.js'
import type { DataPaths } from '../keys/data-directory.js'
import { openKeyFile } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { approvePlan, checkOwnOffer, combineApprovals, openPlan } from '../recovery/approvals.js'
import { formatDiscarded } from '../recovery/discarded.js'
import { type FileKind, fileKindOf } from '../recovery/files.js'
import { type InstalledRecovery, installRecovery } from '../recovery/install.js'
import { exportForRecovery, preparePlan } from '../recovery/prepare.js'
import { RecoveryDirectory } from '../recovery/recovery-directory.js'
import { type OnProgress, withStoppedNode } from '../recovery/stopped-node.js'
import {
  formatNodeKeys,
  formatRecoverySummary,
  requireConfirmedRecovery,
  summariseRecovery,
} from './confirm-recovery.js'
import {
  formatDataOption,
  requireInitialisedDataPaths,
  withReadOnlyStore,
} from './node-directory.js'
import { type CliOptions, UsageError } from './options.js'
import { announcedAddresses } from './overlay-options.js'
import { readExistingPassphrase } from './passphrases.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

interface StepContext {
  readonly cliOptions: CliOptions
  readonly paths: DataPaths
  /** The files that the step reads. There is at least one, unless the step takes none. */
  readonly files: readonly string[]
  readonly terminal: Terminal
  readonly onProgress: OnProgress
}

interface StepResult {
  /** The result for `--json`. */
  readonly facts: object
  /** The same for people. */
  readonly lines: readonly string[]
  /** Instructions for the operator's next step. */
  readonly next: readonly string[]
}

const steps = {
  export: { run: exportStep, usage: '', filesMin: 0, filesMax: 0 },
  prepare: { run: prepareStep, usage: ' EXPORT…', filesMin: 1, filesMax: Infinity },
  approve: { run: approveStep, usage: ' PLAN', filesMin: 1, filesMax: 1 },
  combine: { run: combineStep, usage: ' PLAN APPROVAL…', filesMin: 2, filesMax: Infinity },
  install: { run: installStep, usage: ' RECOVERY', filesMin: 1, filesMax: 1 },
} as const

export async function runRecoverCommand(
  cliOptions: CliOptions,
  [name = '', ...given]: readonly string[],
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  if (!Object.hasOwn(steps, name)) {
    const order = Object.entries(steps).map(([step, { usage }]) => `${step}${usage}`)
    throw new UsageError(`Name a step. In order, they are: ${order.join('; ')}.`)
  }
  const { run, usage, filesMin, filesMax } = steps[name as keyof typeof steps]
  if (given.length < filesMin || given.length > filesMax) {
    throw new UsageError(`Use: rookery-node recover ${name}${usage}`)
  }
  const { facts, lines, next } = await run({
    cliOptions,
    terminal,
    paths: requireInitialisedDataPaths(cliOptions),
    files: given.map((file) => expandTilde(file)),
    onProgress: (count) => terminal.notice(`${count} registrations done`),
  })
  if (json) terminal.data(JSON.stringify({ ...facts, next }))
  else {
    for (const line of lines) terminal.data(line)
    for (const line of next) terminal.notice(line)
  }
  return exitCodes.done
}

/**
 * Runs a step that writes the file given by `--out`. An earlier file of the same kind is replaced, so that the step can
 * be repeated.
 * @throws UsageError if another file has that name
 */
function writeOutput<Result>(
  { cliOptions, files }: StepContext,
  kind: FileKind,
  defaultName: string,
  write: (out: string) => Result,
): Promise<Result> {
  const out = cliOptions.text('out') ?? defaultName
  if (existsSync(out) && (fileKindOf(out) !== kind || files.includes(out))) {
    throw new UsageError(`${out} already exists. Choose another file with --out.`)
  }
  if (!existsSync(dirname(out))) throw new UsageError(`The folder of ${out} does not exist.`)
  return withDiskErrors(dirname(out), async () => write(out))
}

function readOwnChain(paths: DataPaths): ManifestChain {
  return withReadOnlyStore(paths, (store) => verifyStoredChain(store.manifests(), nodeSignatures))
}

function openNodeKey({ cliOptions, paths }: StepContext) {
  const passphrase = readExistingPassphrase(cliOptions)
  const nodeKey = openKeyFile(paths.nodeKey, 'node key', passphrase)
  return { passphrase, nodeKey, hex: bytesToHex(nodeKey.publicKey) }
}

function exportStep(context: StepContext): Promise<StepResult> {
  const { cliOptions, paths, onProgress } = context
  const { passphrase, nodeKey, hex } = openNodeKey(context)
  const multiaddrs = announcedAddresses(cliOptions)
  return writeOutput(context, 'export', `${hex.slice(0, 8)}.export`, (out) =>
    withStoppedNode(paths, (node) => {
      const { manifest } = newestManifestOf(node.chain)
      const isMirror =
        existsSync(paths.mirror) && memberIndexOf(manifest, nodeKey.publicKey) === undefined
      const directory = new RecoveryDirectory(paths, node.chain, passphrase)
      const offer = isMirror ? undefined : { nodeKey, multiaddrs, votingKey: directory.offerKey() }
      const counts = exportForRecovery(node, { out, offer, onProgress, nowMs: Date.now() })
      const content = `${countWithNoun(counts.certificates, 'certificate')} and ${countWithNoun(counts.locks, 'lock')}`
      return {
        facts: { file: out, nodeKey: hex, epoch: manifest.epoch, ...counts },
        lines: [`Exported ${content} of node ${hex} to ${out}.`],
        next: [
          `Send ${out} to the operator who coordinates the recovery. It contains no secret. You can start the node meanwhile.`,
          'The coordinator collects all exports, and runs: rookery-node recover prepare EXPORT…',
        ],
      }
    }),
  )
}

function prepareStep(context: StepContext): Promise<StepResult> {
  const { cliOptions, paths, files, onProgress } = context
  return writeOutput(context, 'plan', 'recovery.plan', (out) => {
    const members = cliOptions.list('members')
    const chain = readOwnChain(paths)
    const forged = new Set<string>()
    const plan = withReadOnlyStore(paths, (store) =>
      preparePlan({
        chain,
        members,
        out,
        onProgress,
        exports: files,
        nowMs: Date.now(),
        isForged: forgeryTestOf(store),
        onLeftOut: (registration) => forged.add(describeRegistration(registration)),
      }),
    )
    const summary = summariseRecovery(plan.chain, plan.entry)
    const leftOut = plan.leftOut.map(bytesToHex)
    const notes = [
      forged.size > 0 &&
        `The plan leaves out what is forged with old keys, or does not follow from the registration before: ${[...forged].join(', ')}.`,
      plan.locks > 0 &&
        `${countWithNoun(plan.locks, 'registration')} may not have been decided, and will be now.`,
      leftOut.length > 0 &&
        `These nodes sent an export but are not members: ${formatNodeKeys(leftOut)}. To add them, list all members with --members.`,
      summary.members.length < 4 &&
        'Fewer than four members cannot spare one. Add more after the recovery.',
    ]
    return {
      facts: { file: out, ...summary, locks: plan.locks, leftOut, forged: [...forged] },
      lines: [
        ...formatRecoverySummary(summary),
        ...notes.flatMap((one) => (one ? `note: ${one}` : [])),
      ],
      next: [
        `Send ${out} to the operators of all old and new members. They must compare the fingerprint with each other, by another channel.`,
        `Each of them, and you, stops the node and runs: rookery-node recover approve ${quoteForShell(out)}`,
      ],
    }
  })
}

const approvalAdvice =
  'Check the members and their addresses above. Ask the operator of each of them directly, not through the coordinator, ' +
  'whether this command shows them the same fingerprint and their own voting key. Only then'

function approveStep(context: StepContext): Promise<StepResult> {
  const { cliOptions, paths, files, terminal, onProgress } = context
  const { passphrase, nodeKey, hex } = openNodeKey(context)
  return writeOutput(context, 'approval', `${hex.slice(0, 8)}.approval`, (out) =>
    withStoppedNode(paths, (node) => {
      const plan = openPlan(files[0] ?? '', node.chain[0].manifest.federationId, onProgress)
      const summary = summariseRecovery(plan.chain, plan.entry)
      const directory = new RecoveryDirectory(paths, node.chain, passphrase)
      // The others rely on this operator's word for the fingerprint, so it is shown only after this check.
      terminal.notice(
        checkOwnOffer(plan, nodeKey.publicKey, directory)
          ? `The plan lists this node, ${hex}, with the voting key that it has offered.`
          : `The plan does not list this node, ${hex}, as a member.`,
      )
      requireConfirmedRecovery(cliOptions, summary, terminal, approvalAdvice)
      const { approval, precommits } = approvePlan(node, plan, { nodeKey, directory, out })
      const usedVotingKey = approval?.votingSignature !== undefined
      const isNewMember = precommits !== undefined
      return {
        facts: { file: out, fingerprint: summary.fingerprint, usedVotingKey, isNewMember },
        lines: [
          ...formatRecoverySummary(summary),
          `Approved in ${out}. This node never votes in epoch ${summary.epoch - 1} again.`,
        ],
        next: [
          `Send ${out} to the coordinator. It contains no secret. You can start the node meanwhile.`,
          'The coordinator collects all approvals, and runs: rookery-node recover combine PLAN APPROVAL…',
        ],
      }
    }),
  )
}

function combineStep(context: StepContext): Promise<StepResult> {
  const { paths, files, onProgress } = context
  const [planPath = '', ...approvals] = files
  return writeOutput(context, 'names', 'recovery.names', (out) => {
    const plan = openPlan(planPath, readOwnChain(paths)[0].manifest.federationId, onProgress)
    const combined = combineApprovals(plan, approvals, out)
    const summary = summariseRecovery(plan.chain, combined.entry)
    const missing = combined.missing.map(bytesToHex)
    const warnings = [
      missing.length > 0 && `These new members have not approved: ${formatNodeKeys(missing)}.`,
      !summary.isAboveThreshold &&
        'Too few members have approved with an intact disk. Recent registrations may be lost, and the missing members could continue as a separate federation.',
      summary.support === 'fewer' &&
        'Too few of the old members have signed for clients to accept the recovery by themselves. Every user will need the new invite.',
    ].flatMap((one) => one || [])
    return {
      facts: { file: out, ...summary, missing, warnings },
      lines: [...formatRecoverySummary(summary), ...warnings.map((one) => `warning: ${one}`)],
      next: [
        ...(warnings.length > 0
          ? ['If more approvals can still come, wait for them and repeat this step.']
          : []),
        `Send ${out} to the operators of all members and mirrors.`,
        `Each of them, and you, stops the node and runs: rookery-node recover install ${quoteForShell(out)} --recovery FINGERPRINT`,
      ],
    }
  })
}

const roleAdvice: Readonly<Record<InstalledRecovery['role'], string>> = {
  voter: 'This node is a member, and votes once a quorum of the members runs.',
  'member-without-key':
    'This node is a member without a voting key. If another copy of it runs, do not start this one. Otherwise start it, and have the others run: rookery-node propose renew',
  mirror: 'This node is not a member, and follows as a mirror.',
}

function installStep({ cliOptions, paths, files, terminal, onProgress }: StepContext): StepResult {
  const { entry, replaced, role } = installRecovery({
    paths,
    onProgress,
    file: files[0] ?? '',
    nowMs: Date.now(),
    confirm(chain, recovery, node) {
      const summary = summariseRecovery(chain, recovery)
      const pending = new RecoveryDirectory(paths, node.chain).readPending()
      const isApproved =
        pending?.cause === 'approved' && pending.fingerprint === summary.fingerprint
      if (isApproved && !cliOptions.has('recovery')) return
      requireConfirmedRecovery(cliOptions, summary, terminal)
    },
  })
  const summary = summariseRecovery(readOwnChain(paths), entry)
  const { discarded, oldStore } = replaced ?? {}
  const who = summary.support === 'quorum' ? 'Users are asked to confirm the fingerprint.' : ''
  return {
    facts: { ...summary, role, wasInstalled: replaced === undefined, discarded, oldStore },
    lines: [
      ...formatRecoverySummary(summary),
      replaced === undefined
        ? 'This recovery was installed already.'
        : `Installed. The earlier names are kept in ${oldStore}, which you can delete.`,
      ...(discarded?.file === undefined
        ? []
        : [
            `The recovery discards ${countWithNoun(discarded.count, 'registration')} of this node. Their owners must repeat them. See ${discarded.file}:`,
            ...discarded.first.map((one) => `  ${formatDiscarded(one)}`),
          ]),
      roleAdvice[role],
    ],
    next: [
      `Start the node: rookery-node start ${formatDataOption(cliOptions)}`,
      `Publish the fingerprint and the new invite: rookery-node invite. ${who || 'Every user needs that invite.'}`,
      'Make a new backup. Earlier suspensions and member labels no longer apply: propose them again.',
    ],
  }
}
