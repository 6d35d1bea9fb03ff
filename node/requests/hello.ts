/**
 * Handles Hello, Presence and Challenge, which a client needs before its other requests. See docs/protocol/requests.md,
 * "Getting to know the federation" and "Challenges".
 *
 * Limits: `manifestPageBytesMax` and `presencePageBytesMax` for one response. A challenge is valid for `challengeMs`.
 *
 * Refusals: `unsupported-version` for Hello, and none for the others.
 */
import { compareBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { requestBytesMax } from '../../proto/limits.js'
import {
  type CertifiedManifest,
  encodeCertifiedManifest,
  type ManifestChain,
} from '../../proto/members/manifest.js'
import { encodePresence, type Presence } from '../../proto/members/presence.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import { requestExtensionTypes } from '../../proto/requests/refusal-reasons.js'
import {
  extensionsVersion,
  helloVersions,
  type Purpose,
  quickLoginVersion,
  recoveryVersion,
  reportsVersion,
} from '../../proto/requests/requests.js'
import type { Handler, HandlerDeps } from './context.js'

/** The size limit of the manifests in one response: ten reply packets. A single larger manifest is still sent. */
export const manifestPageBytesMax = 16_040
/** The same limit for the presences in one response. The largest presences of 64 nodes would not fit into one. */
export const presencePageBytesMax = 16_040

export const answerHello: Handler<'hello'> = (deps, request, { versions, knownEpoch }) => {
  const version = helloVersions.findLast((one) => versions.includes(one))
  if (version === undefined) {
    throw new RefusedError(
      'unsupported-version',
      `This node only supports versions ${helloVersions.join(' and ')} of the protocol.`,
    )
  }
  const { settings, federation, challenges } = deps
  const recoveryId = newestRecoveryOf(federation.chain)?.recovery.id
  if (recoveryId !== undefined && version < recoveryVersion) {
    throw new RefusedError(
      'unsupported-version',
      'This federation was recovered after it lost its quorum. Update Rookery to keep using it.',
    )
  }
  const issue = (purpose: Purpose) => challenges.issue(request.senderTag, purpose, request.nowMs)
  return {
    kind: 'hello',
    version,
    ...manifestPage(federation.chain, knownEpoch, manifestPageBytesMax),
    limits: {
      requestBytesMax,
      requestsPerMinute: settings.requestsPerMinute,
      sessionSeconds: settings.sessionSeconds,
    },
    timeMs: request.nowMs,
    self: request.entrance.presence(),
    ...(version >= quickLoginVersion && {
      challenges: { register: issue('register'), login: issue('login') },
    }),
    ...(version >= reportsVersion && { reportsTo: announcedReportRecipient(deps) }),
    ...(version >= extensionsVersion && { extensionTypes: requestExtensionTypes }),
    ...(recoveryId && { recoveryId }),
  }
}

/** Returns the name that the operator has chosen for reports of abuse, as long as it can receive them. */
function announcedReportRecipient({ settings, names, orders }: HandlerDeps): string | undefined {
  const { reportsTo } = settings
  if (reportsTo === undefined || orders.isSuspended(reportsTo)) return undefined
  const newest = names.newest(reportsTo)
  return newest && newest.certificate.registration.action !== 'retire' ? reportsTo : undefined
}

/**
 * Returns the manifests after `knownEpoch`, or from the genesis if that is undefined: as many as fit, and at least one.
 */
export function manifestPage(
  chain: ManifestChain,
  knownEpoch: number | undefined,
  bytesMax: number,
): { readonly manifests: readonly CertifiedManifest[]; readonly more: boolean } {
  const missing = chain.slice(knownEpoch === undefined ? 0 : knownEpoch + 1)
  const manifests: CertifiedManifest[] = []
  let bytes = 0
  for (const one of missing) {
    bytes += encodeCertifiedManifest(one).length
    if (bytes > bytesMax && manifests.length > 0) break
    manifests.push(one)
  }
  return { manifests, more: manifests.length < missing.length }
}

export const answerPresence: Handler<'presence'> = (deps, _request, { after }) => ({
  kind: 'presence',
  ...presencePage([deps.entrance.presence(), ...deps.presences()], after, presencePageBytesMax),
})

/**
 * Returns the presences whose node keys sort behind `after`, or from the first if that is undefined: as many as fit,
 * and at least one.
 */
export function presencePage(
  known: readonly Presence[],
  after: Uint8Array | undefined,
  bytesMax: number,
): { readonly nodes: readonly Presence[]; readonly more: boolean } {
  const missing = known
    .filter(({ nodeKey }) => after === undefined || compareBytes(nodeKey, after) > 0)
    .sort((a, b) => compareBytes(a.nodeKey, b.nodeKey))
  const nodes: Presence[] = []
  let bytes = 0
  for (const one of missing) {
    bytes += encodePresence(one).length
    if (bytes > bytesMax && nodes.length > 0) break
    nodes.push(one)
  }
  return { nodes, more: nodes.length < missing.length }
}

export const answerChallenge: Handler<'challenge'> = (deps, request, { purpose }) => ({
  kind: 'challenge',
  challenge: deps.challenges.issue(request.senderTag, purpose, request.nowMs),
  validMs: deps.challenges.validMs,
  admissionBits: deps.federation.current.policy.admissionBits,
})
