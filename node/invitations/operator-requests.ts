/** Handles the operator's `invitations` requests to a running node. */
import { quoteTruncated } from '../../proto/basics/truncate.js'
import { type InvitationCode, parseInvitationCode } from '../../proto/invites/invitation-code.js'
import { trailingManifestPin } from '../../proto/invites/manifest-pin.js'
import { cleanTypedName } from '../../proto/names/names.js'
import type { Federation } from '../membership/federation.js'
import { OperatorError } from '../operator/protocol.js'
import type { OperatorArguments } from '../operator/server.js'
import { codesPerRequestMax } from '../settings.js'
import type { InvitationCodeStore } from './invitations.js'

export interface InvitationAnswersDeps {
  readonly invitations: InvitationCodeStore
  readonly federation: Federation
  readonly clock: () => number
  readonly names: { newest(name: string): object | undefined }
}

/**
 * Creates or cancels codes, lets names invite again, or returns the counts.
 * @throws OperatorError
 */
export function handleInvitationsRequest(
  deps: InvitationAnswersDeps,
  args: OperatorArguments,
): object {
  const { invitations, federation, clock } = deps
  const { make, stop, allow } = args
  if (make !== undefined) {
    if (!Number.isInteger(make) || Number(make) < 1 || Number(make) > codesPerRequestMax) {
      throw new OperatorError(`Give a number from 1 to ${codesPerRequestMax}.`)
    }
    return { codes: invitations.make(Number(make)), areNeeded: isByInvitation(federation) }
  }
  if (stop !== undefined) return { stopped: cancelCodesAndBarNames(deps, parseStringList(stop)) }
  if (allow !== undefined) {
    const names = parseStringList(allow).map(cleanTypedName)
    invitations.allow(names.includes('all') ? 'all' : names)
  }
  return { areNeeded: isByInvitation(federation), ...invitations.counts(clock()) }
}

export function isByInvitation({ current }: Pick<Federation, 'current'>): boolean {
  return current.policy.isByInvitation === true
}

/**
 * Cancels codes and stops names from inviting. Returns how many open codes were cancelled.
 * @param targets Codes, names, or `all`.
 * @throws OperatorError for anything else, such as a mistyped code. Nothing has changed in that case.
 */
function cancelCodesAndBarNames(
  { invitations, names }: InvitationAnswersDeps,
  targets: readonly string[],
): number {
  if (targets.includes('all')) return invitations.cancelAllCodesAndBarAllNames()
  const others = targets.filter((one) => parseCodeOrLink(one) === undefined)
  const unknown = others.find((one) => names.newest(cleanTypedName(one)) === undefined)
  if (unknown !== undefined) {
    const message = `${quoteTruncated(unknown)} is neither an invitation nor a registered name. Nothing was changed.`
    throw new OperatorError(message)
  }
  invitations.barNamesFromInviting(others.map(cleanTypedName))
  return invitations.cancelCodes(targets.flatMap((one) => parseCodeOrLink(one)?.secret ?? []))
}

/** Parses an invitation code that is given alone or in a link. */
function parseCodeOrLink(text: string): InvitationCode | undefined {
  const lastPart = text.trim().replace(trailingManifestPin, '').split('-').at(-1) ?? ''
  return parseInvitationCode(text) ?? parseInvitationCode(lastPart)
}

export function parseStringList(args: unknown): readonly string[] {
  if (Array.isArray(args) && args.length > 0 && args.every((one) => typeof one === 'string')) {
    return args
  }
  throw new OperatorError('Missing codes or names.')
}
