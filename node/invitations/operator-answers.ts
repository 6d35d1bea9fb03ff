/** Handles the operator's `invitations` requests to a running node. */
import { quoted } from '../../proto/basics/brief.js'
import { type InvitationCode, parseInvitationCode } from '../../proto/invites/invitation-code.js'
import { meantName } from '../../proto/names/names.js'
import type { Federation } from '../membership/federation.js'
import { OperatorError } from '../operator/protocol.js'
import type { Given } from '../operator/server.js'
import { codesAtOnceMax, type Invitations } from './invitations.js'

export interface InvitationAnswersParts {
  readonly invitations: Invitations
  readonly federation: Federation
  readonly clock: () => number
  readonly names: { newest(name: string): object | undefined }
}

/**
 * Creates or cancels codes, lets names invite again, or returns the counts.
 * @throws OperatorError
 */
export function answerInvitations(parts: InvitationAnswersParts, given: Given): object {
  const { invitations, federation, clock } = parts
  const { make, stop, allow } = given
  if (make !== undefined) {
    if (!Number.isInteger(make) || Number(make) < 1 || Number(make) > codesAtOnceMax) {
      throw new OperatorError(`Give a number from 1 to ${codesAtOnceMax}.`)
    }
    return { codes: invitations.make(Number(make)), areNeeded: isByInvitation(federation) }
  }
  if (stop !== undefined) return { stopped: stopped(parts, textsOf(stop)) }
  if (allow !== undefined) {
    const names = textsOf(allow).map(meantName)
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
function stopped({ invitations, names }: InvitationAnswersParts, said: readonly string[]): number {
  if (said.includes('all')) return invitations.stopAll()
  const others = said.filter((one) => codeIn(one) === undefined)
  const unknown = others.find((one) => names.newest(meantName(one)) === undefined)
  if (unknown !== undefined) {
    const sentence = `${quoted(unknown)} is neither an invitation nor a registered name. Nothing was changed.`
    throw new OperatorError(sentence)
  }
  invitations.stopNames(others.map(meantName))
  return invitations.stopCodes(said.flatMap((one) => codeIn(one)?.secret ?? []))
}

/** Parses an invitation code that is given alone or at the end of a link. */
function codeIn(text: string): InvitationCode | undefined {
  return parseInvitationCode(text) ?? parseInvitationCode(text.split('-').at(-1) ?? '')
}

export function textsOf(given: unknown): readonly string[] {
  if (Array.isArray(given) && given.length > 0 && given.every((one) => typeof one === 'string')) {
    return given
  }
  throw new OperatorError('Missing codes or names.')
}
