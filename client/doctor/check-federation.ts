/** Pings each node of a federation, and looks up a random name, as a client without a name or stored data. */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { FederationInvite } from '../../proto/invites/invite.js'
import { type Client, connect, contextOf } from '../core/connect.js'
import { deadlineIn } from '../core/deadlines.js'
import { ClientError, type ClientErrorCode } from '../core/errors.js'
import { clockSkewMs } from '../core/limits.js'
import type { OpenCarrier } from '../core/ports.js'
import type { CheckCode } from './advice.js'
import {
  clockAheadMs,
  describeClockOffset,
  type Finding,
  type OnFinding,
  startTimer,
} from './findings.js'
import { mirrorsMax } from './limits.js'

export interface FederationCheckOptions {
  readonly invite: FederationInvite
  readonly openCarrier: OpenCarrier
  /** The mixnet address of the node whose operator runs the check. */
  readonly ownNode: string | undefined
  readonly answerTimeoutMs: number
  readonly signal: AbortSignal
}

type Outcome = Omit<Finding, 'step'>
type Target = Pick<Finding, 'number' | 'isMirror'> & { readonly address: string | undefined }

const codeByError: Partial<Record<ClientErrorCode, CheckCode>> = {
  misbehaviour: 'node-invalid',
  contradiction: 'node-invalid',
  clock: 'node-clock',
  'no-quorum': 'lookup-outdated',
  'federation-recovery': 'federation-recovery',
}
const codeByUnconfirmedCause = {
  clock: 'node-clock',
  outdated: 'lookup-outdated',
  unsupported: 'lookup-unsupported',
} as const

export async function checkFederation(
  options: FederationCheckOptions,
  onFinding: OnFinding,
): Promise<void> {
  const { invite, openCarrier, ownNode, answerTimeoutMs, signal } = options
  let client: Client
  try {
    // Connecting and looking up may have to wait for a silent node before they try the next one.
    client = await connect({ invite, openCarrier, timeoutMs: 2 * answerTimeoutMs, signal })
  } catch (error) {
    return onFinding({ step: 'node', ...failureOf(error, 'no-node') })
  }
  try {
    const checks = (await listNodes(client, options)).map(
      async ({ address, ...label }): Promise<Finding> => {
        const outcome = await pingNode(client, address, options).catch((error: unknown) =>
          failureOf(error, 'node-silent'),
        )
        const finding: Finding = { step: 'node', ...label, ...outcome }
        if (address !== undefined && address === ownNode) return { ...finding, isOwnNode: true }
        // Clients do not depend on mirrors.
        return label.isMirror && outcome.status === 'failed'
          ? { ...finding, status: 'warning' }
          : finding
      },
    )
    for (const finding of await Promise.all(checks)) onFinding(finding)
    const lookup = await lookUpRandomName(client, signal).catch((error: unknown) =>
      failureOf(error, 'no-node'),
    )
    onFinding({ step: 'lookup', ...lookup })
  } finally {
    await client.close()
  }
}

async function listNodes(
  client: Client,
  { ownNode, signal }: FederationCheckOptions,
): Promise<readonly Target[]> {
  const presences = await client.nodes({ signal }).catch((error: unknown) => {
    // The members are known from the manifest, and each of them gets its own finding.
    if (error instanceof ClientError) return []
    throw error
  })
  const { federation } = contextOf(client)
  const { members } = federation.newest
  const mirrors = presences.filter(
    ({ nodeKey }) => !members.some((member) => equalBytes(member.nodeKey, nodeKey)),
  )
  const targets: readonly Target[] = [
    ...members.map(({ nodeKey }, number) => ({ number, address: federation.addressOf(nodeKey) })),
    ...mirrors.slice(0, mirrorsMax).map(({ mixnetAddress }, index) => ({
      number: index + 1,
      isMirror: true,
      address: mixnetAddress,
    })),
  ]
  const isOwnMissing = ownNode !== undefined && !targets.some(({ address }) => address === ownNode)
  return isOwnMissing ? [...targets, { address: ownNode }] : targets
}

async function pingNode(
  client: Client,
  node: string | undefined,
  { answerTimeoutMs: timeoutMs, signal }: FederationCheckOptions,
): Promise<Outcome> {
  if (node === undefined) return { status: 'failed', code: 'node-address-unknown' }
  const { federation, clock } = contextOf(client)
  // `ping` alone would wait only briefly for the introduction, and so report a slow node as silent.
  await federation.answers.cachedOrFreshIntroduction(node, deadlineIn(clock, timeoutMs, signal))
  const { timeMs, roundTripMs } = await client.ping({ node, timeoutMs, signal })
  const ms = Math.round(roundTripMs)
  const aheadMs = clockAheadMs(timeMs, ms)
  if (Math.abs(aheadMs) <= clockSkewMs) return { status: 'ok', ms }
  return {
    status: 'warning',
    code: 'node-clock',
    ms,
    detail: `this device is ${describeClockOffset(aheadMs, 'the node')}`,
  }
}

/** The proof that a name is free needs a recent checkpoint like any other, and tells the node nothing about the user. */
async function lookUpRandomName(client: Client, signal: AbortSignal): Promise<Outcome> {
  const { lengthMax } = contextOf(client).federation.newest.policy.names
  const name = bytesToHex(crypto.getRandomValues(new Uint8Array(lengthMax))).slice(0, lengthMax)
  const elapsedMs = startTimer()
  const { freshness } = await client.lookup(name, { signal })
  const ms = elapsedMs()
  if (freshness.state === 'confirmed') return { status: 'ok', ms, detail: `by a ${freshness.by}` }
  return { status: 'failed', code: codeByUnconfirmedCause[freshness.cause], ms }
}

/** Uses only the codes of an error, because its message may contain addresses. */
function failureOf(error: unknown, codeIfSilent: CheckCode): Outcome {
  if (!(error instanceof ClientError)) throw error
  if (error.code === 'timeout' || error.code === 'unreachable')
    return { status: 'failed', code: codeIfSilent }
  return { status: 'failed', code: codeByError[error.code] ?? 'node-refused', detail: error.code }
}
