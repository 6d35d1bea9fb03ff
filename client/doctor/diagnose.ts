/** Runs the checks of the connection in order, and skips those that depend on a failed one. */
import type { FederationInvite } from '../../proto/invites/invite.js'
import { timeoutMsDefault } from '../core/default-timeouts.js'
import { ClientError } from '../core/errors.js'
import type { OpenCarrier } from '../core/ports.js'
import type { CheckCode, Program } from './advice.js'
import { checkFederation } from './check-federation.js'
import { checkMixnet } from './check-mixnet.js'
import { type OnFinding, steps } from './findings.js'
import { answerShareOfTimeout } from './limits.js'
import {
  buildDiagnosis,
  type ConnectionCheck,
  type Diagnosis,
  formatCheck,
  withAdvice,
} from './report.js'

/** The options of `diagnoseConnection` on every platform. */
export interface DiagnosisOptions {
  /** The federation to check. Without it, the checks end after the packet to oneself. */
  readonly invite?: FederationInvite | undefined
  /** The longest wait of a check, 60 seconds by default. A single answer through the mixnet gets a third of it. */
  readonly timeoutMs?: number | undefined
  readonly signal?: AbortSignal | undefined
  /** Receives each result as soon as it is known, together with its lines of `text`. */
  readonly onCheck?: (check: ConnectionCheck, lines: readonly string[]) => void
}

export interface DiagnosisPlatform {
  readonly program: Program
  readonly ownNode?: string | undefined
  /** Runs the checks up to `bandwidth`. If they pass, it returns how to open a transport with a temporary identity. */
  enterMixnet(
    onFinding: OnFinding,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<
    { readonly openTransport: OpenCarrier; readonly gateway: string | undefined } | undefined
  >
}

/** @throws ClientError `aborted` */
export async function diagnose(
  { program, ownNode, enterMixnet }: DiagnosisPlatform,
  { invite, timeoutMs = timeoutMsDefault, signal: given, onCheck }: DiagnosisOptions,
): Promise<Diagnosis> {
  // The checks listen to their own signal, so that they leave no listeners on the caller's.
  const signal = AbortSignal.any(given ? [given] : [])
  const checks: ConnectionCheck[] = []
  const onFinding: OnFinding = (finding) => {
    // An aborted check fails without a fault of the network.
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
    const check = withAdvice(finding, program)
    checks.push(check)
    onCheck?.(check, formatCheck(check))
  }
  const skipRemaining = (code: CheckCode): void => {
    for (const step of steps) {
      if (!checks.some((check) => check.step === step)) onFinding({ step, status: 'skipped', code })
    }
  }
  const entry = await enterMixnet(onFinding, timeoutMs, signal)
  const waiting = { answerTimeoutMs: Math.ceil(timeoutMs * answerShareOfTimeout), signal }
  if (entry !== undefined) {
    await checkMixnet({ ...entry, ...waiting }, onFinding, async (openCarrier) => {
      if (invite === undefined) skipRemaining('no-invite')
      else await checkFederation({ invite, openCarrier, ownNode, ...waiting }, onFinding)
    })
  }
  skipRemaining('earlier-failure')
  return buildDiagnosis(checks)
}
