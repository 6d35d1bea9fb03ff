/** Finds the registration against which records and signatures are checked. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Registration } from '../../../proto/names/registration.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { lookup } from '../../core/names/lookup.js'
import type { ResolveOptions } from '../interface/records.js'

export interface ConfirmedOwner {
  readonly registration: Registration
  /** The time of the confirmation, which is a lower bound for a clock that is behind. */
  readonly atMs: number
}

/** @throws ClientError `unconfirmed`, `unknown-name`, `retired`, `suspended`, `key-changed`, and as a lookup */
export async function lookUpConfirmedOwner(
  context: Context,
  name: string,
  deadline: Deadline,
  { owner, assurance }: ResolveOptions = {},
): Promise<ConfirmedOwner> {
  const pin = owner === undefined ? undefined : parseOwnerPin(owner)
  const first = await lookup(context, name, deadline, assurance)
  // Without checkpoints, only a quorum can confirm an answer.
  const needsQuorum = 'cause' in first.freshness && first.freshness.cause === 'unsupported'
  const found = needsQuorum ? await lookup(context, name, deadline, 'quorum') : first
  const { freshness } = found
  if (found.status === 'pending' || freshness.state !== 'confirmed') {
    const sentence = `No node can confirm who has '${name}' now. Check your clock, or try again later.`
    throw new ClientError('unconfirmed', sentence)
  }
  if (found.status === 'absent')
    throw new ClientError('unknown-name', { code: 'name-not-registered', name })
  if (found.status === 'retired') throw new ClientError('retired', `'${name}' is retired.`)
  context.suspensions.assertNone(name)
  const { holder } = found
  if (pin && ![holder.fingerprint.replaceAll(' ', ''), bytesToHex(holder.ownerKey)].includes(pin)) {
    const sentence = `'${name}' has another owner key than the pinned one: ${holder.fingerprint}.`
    throw new ClientError('key-changed', sentence, { holder })
  }
  return { registration: found.certificate.registration, atMs: freshness.atMs }
}

function parseOwnerPin(owner: string): string {
  const pin = owner.replace(/\s/g, '').toLowerCase()
  if (/^(\d{30}|[0-9a-f]{66})$/.test(pin)) return pin
  const sentence = 'Give the owner as a fingerprint of 30 digits, or as a key of 66 hex digits.'
  throw new ClientError('invalid-input', sentence)
}
