/** `rookery lookup --proof`: writes an answer to a file that anybody can verify offline. */
import { resolve } from 'node:path'
import { ClientError } from '../library/helpers.js'
import type { Assurance } from '../library/index.js'
import { expandTilde } from '../platform/files/folders.js'
import { UsageError } from '../rpc/failures.js'
import { isUnknownParameter } from '../rpc/older-home.js'
import type { ResultOf } from '../rpc/server/methods.js'
import { assertWritableTarget, type FileTarget, writeTextFile } from '../rpc/server/write-backup.js'
import type { CommandContext } from './command-context.js'
import type { QueryCalls } from './query-calls.js'

export interface LookupCommandOptions {
  readonly assurance: Assurance
  readonly invite?: string | undefined
  /** The path for a proof file. */
  readonly proof: string | undefined
  /** Whether to overwrite an existing file. */
  readonly force: boolean
}

/**
 * Returns where the proof file goes, or undefined if the user wants none.
 * @throws UsageError, or HomeError `exists`
 */
export function proofTargetOf(
  { terminal }: CommandContext,
  { assurance, proof, force }: LookupCommandOptions,
): FileTarget | undefined {
  if (proof === undefined) return undefined
  if (proof === '' || proof === '-') throw new UsageError('--proof needs the name of a file.')
  if (assurance !== 'one') {
    throw new UsageError(
      "A quorum's answers cannot be verified later. With --proof, use --assurance one.",
    )
  }
  const target = { path: resolve(terminal.folder, expandTilde(proof)), replace: force }
  assertWritableTarget(target)
  return target
}

/**
 * Looks a name up, and writes the proof file.
 * @throws ClientError `pending` or `outdated` if no checkpoint confirms the answer
 */
export async function lookUpAndSaveProof({ ask }: QueryCalls, name: string, target: FileTarget) {
  const { proofFile, ...found } = await ask('lookup', { name, proof: true }).catch((error) => {
    if (!isUnknownParameter(error, 'proof')) throw error
    throw new UsageError('An older version of Rookery has this home open. Stop it to use --proof.')
  })
  if (proofFile === undefined) {
    const code = found.status === 'pending' ? 'pending' : 'outdated'
    throw new ClientError(code, `No proof file was written. ${whyUnproven(found)}`)
  }
  await writeTextFile(target, proofFile)
  return { ...found, file: target.path }
}

function whyUnproven(found: ResultOf<'lookup'>): string {
  if (found.status === 'pending') {
    return `'${found.name}' is being registered right now. Try again in a moment.`
  }
  if (found.status !== 'absent' && found.pinned) {
    return `This device does not yet follow the recovered federation for '${found.name}'. See: rookery federation show ${found.name}`
  }
  const { freshness } = found
  // A lookup with a wrong clock ends here too, since a quorum's answer does not depend on clocks.
  if (freshness?.state === 'confirmed') {
    return "No node has shown a checkpoint of the last ten minutes, by this computer's clock, that proves this answer. Check the clock, or try again later. A name from before the last change of members needs a node of version 0.4.0 or later."
  }
  const cause = freshness?.state === 'unconfirmed' ? freshness.cause : 'outdated'
  return causeTexts[cause]
}

const causeTexts = {
  unsupported:
    'No node has shown a checkpoint. That needs a quorum of members that run a recent version of Rookery.',
  outdated:
    'No node could prove its answer with a checkpoint of the last ten minutes. Try again later.',
  clock:
    "This computer's clock is wrong, so no checkpoint counts as recent. Set the clock, and try again.",
} as const
