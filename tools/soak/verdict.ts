/**
 * Checks from the users' histories that every message has reached each of its recipients exactly once. All functions
 * are pure.
 */
import { expectedTextsFor, type SoakPlan } from './plan.js'

/** The content of one user's history at the end of a run. */
export interface UserReport {
  readonly name: string
  /** The bodies of the received messages, including duplicates. */
  readonly received: readonly string[]
  /** The user's own messages, each with its delivery state. */
  readonly sent: readonly { readonly text: string; readonly state: string }[]
}

export interface DeliveryFault {
  readonly kind: 'missing' | 'repeated' | 'foreign' | 'unsent' | 'sent twice' | 'not delivered'
  readonly user: string
  readonly text: string
  /** The message's state at its sender, if it is known. */
  readonly state?: string
}

export function findDeliveryFaults(
  plan: SoakPlan,
  reports: readonly UserReport[],
): DeliveryFault[] {
  const states = new Map(
    reports.flatMap(({ sent }) => sent.map(({ text, state }) => [text, state] as const)),
  )
  return plan.users.flatMap((user) => {
    const report = reports.find(({ name }) => name === user.name)
    const { received, sent } = report ?? { received: [], sent: [] }
    return [
      ...findFaultsInReceived(user.name, expectedTextsFor(plan, user.name), received, states),
      ...findFaultsInSent(user.name, new Set(user.texts.map(({ text }) => text)), sent),
    ]
  })
}

function findFaultsInReceived(
  user: string,
  expected: ReadonlySet<string>,
  received: readonly string[],
  states: ReadonlyMap<string, string>,
): DeliveryFault[] {
  const counts = countOccurrences(received)
  const missing = [...expected].filter((text) => !counts.has(text))
  const odd = [...counts].flatMap(([text, count]): DeliveryFault[] => {
    if (!expected.has(text)) return [{ kind: 'foreign', user, text }]
    return count > 1 ? [{ kind: 'repeated', user, text }] : []
  })
  return [
    ...missing.map(
      (text): DeliveryFault => ({
        kind: 'missing',
        user,
        text,
        state: states.get(text) ?? 'unsent',
      }),
    ),
    ...odd,
  ]
}

function findFaultsInSent(
  user: string,
  planned: ReadonlySet<string>,
  sent: UserReport['sent'],
): DeliveryFault[] {
  const counts = countOccurrences(sent.map(({ text }) => text))
  return [
    ...[...planned]
      .filter((text) => !counts.has(text))
      .map((text): DeliveryFault => ({ kind: 'unsent', user, text })),
    ...[...counts]
      .filter(([, count]) => count > 1)
      .map(([text]): DeliveryFault => ({ kind: 'sent twice', user, text })),
    ...sent
      .filter(({ state }) => state !== 'delivered')
      .map(({ text, state }): DeliveryFault => ({ kind: 'not delivered', user, text, state })),
  ]
}

function countOccurrences(texts: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1)
  return counts
}

/** Formats a fault as one human-readable line. */
export function formatFault({ kind, user, text, state }: DeliveryFault): string {
  const short = text.length > 60 ? `${text.slice(0, 57)}...` : text
  return `${kind} at ${user}: '${short}'${state === undefined ? '' : `, which is '${state}' at its sender`}`
}
