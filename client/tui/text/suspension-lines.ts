/** Explains suspensions in a terminal: why, since when, and whom to ask. */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { keyPrefixHex } from '../../library/helpers.js'
import type { SuspensionReason } from '../../library/index.js'
import { toReportableFailure } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'

export interface SuspensionData {
  readonly reason: SuspensionReason
  readonly since: string
}

const reasonTexts: Readonly<Record<SuspensionReason, string>> = {
  other: 'not given',
  spam: 'spam',
  harassment: 'harassment',
  impersonation: 'impersonation',
  'offensive-name': 'offensive name',
  'illegal-content': 'illegal content',
  compromised: 'the name may be in the wrong hands',
}

/** Returns a phrase such as `since 2026-05-01T10:00:00Z (reason: spam)`. */
export function formatSuspension({ reason, since }: SuspensionData): string {
  return `since ${since} (reason: ${reasonTexts[reason]})`
}

/** Returns the prefix of a member's key with its label. A label never stands alone, because two members can have the same one. */
export function formatMemberKey(member: {
  readonly nodeKey: string
  readonly label?: string
}): string {
  const prefix = keyPrefixHex(hexToBytes(member.nodeKey))
  return member.label ? `${prefix} ${member.label}` : prefix
}

/** Returns the explanation for a user whose own name is suspended. It asks the nodes how to reach the operators. */
export async function explainOwnSuspension(
  { ask, name }: Pick<HomeCalls, 'ask' | 'name'>,
  suspension: SuspensionData,
): Promise<string[]> {
  const operators = await ask('operators', {}).catch((error: unknown) => {
    // The suspension is explained even if the operators cannot be found now.
    if (toReportableFailure(error) === undefined) throw error
  })
  const ways = (operators?.members ?? []).map(
    (member) => `  ${formatMemberKey(member)}${member.contact && `: ${member.contact}`}`,
  )
  if (operators?.reportsTo)
    ways.push(`  '${operators.reportsTo}', from a name that is not suspended`)
  return [
    `Your name '${name}' is suspended by the operators ${formatSuspension(suspension)}.`,
    'You cannot send or receive messages. You can still remove devices, export your data, and retire the name.',
    ways.length > 0
      ? 'To ask about it, contact:'
      : 'To ask about it, contact the person who invited you.',
    ...ways,
  ]
}

const suspensionLiftedText = 'The suspension of your name was lifted.'

/**
 * Returns a function that takes each new state of the home nodes, and shows when the user's own name is suspended or
 * reinstated.
 * @param shown The suspension that the user was told about already, if any.
 */
export function watchOwnSuspension(
  calls: Pick<HomeCalls, 'ask' | 'name'>,
  show: (lines: readonly string[]) => void,
  shown?: SuspensionData,
): (homes: readonly { readonly suspension?: SuspensionData }[]) => Promise<void> {
  let current = shown
  return async (homes) => {
    const suspension = homes.find((home) => home.suspension)?.suspension
    if (suspension?.since === current?.since) return
    current = suspension
    const lines = suspension
      ? await explainOwnSuspension(calls, suspension)
      : [suspensionLiftedText]
    if (current === suspension) show(lines)
  }
}
