/** Builds the services that decide names, and those that admit new ones. */

import { createDriver } from '../../cluster/driver.js'
import type { Driver } from '../../cluster/ports.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { InvitationCodeStore } from '../invitations/invitations.js'
import { dataPaths } from '../keys/data-directory.js'
import { createNextVotingKey } from '../keys/next-voting-key.js'
import { nodeSignatures } from '../keys/signatures.js'
import { createLiveFederation } from '../membership/federation.js'
import { ProposalExchange } from '../membership/proposal-exchange.js'
import { NameAges } from '../names/name-ages.js'
import { NewNames } from '../names/new-names.js'
import { SuccessionAudit } from '../names/succession-audit.js'
import { MemberAddresses } from '../peers/member-addresses.js'
import { PeerReports } from '../peers/peer-reports.js'
import { DeferredOverlay } from '../peers/peering.js'
import { PresenceTable } from '../peers/presences.js'
import { RecoveryDirectory } from '../recovery/recovery-directory.js'
import { createEpochReport } from '../status/epoch-report.js'
import { ForgeryLog } from '../status/forgeries.js'
import { createVerificationWorkerPool } from '../verification/verification.js'
import { runReportingFault, type SharedContext } from './context.js'

/** Builds the consensus driver that decides names, and the services that track the other nodes. */
export function buildConsensus(
  { options, data, timers, onFault }: SharedContext,
  onCertified: (certificate: Certificate) => void,
) {
  const { settings, loggers, clock } = options
  const { store, federation: opened, votingKeys, isMirror } = data
  const { publicKey: nodeKey } = opened.nodeKey
  const late = new DeferredOverlay()
  const nextVotingKey = createNextVotingKey({ keys: votingKeys, nodeKey, isMirror })
  const paths = dataPaths(options.dataDirectory)
  function updateVotingKeys(chain: ManifestChain): void {
    nextVotingKey.enter(chain)
    new RecoveryDirectory(paths, chain).eraseKeysOfEndedEpochs()
  }
  updateVotingKeys(opened.chain)
  const verification = createVerificationWorkerPool({ log: loggers.peers })
  const forgeries = new ForgeryLog(clock, (warning) => loggers.node.warn(warning))
  const driver: Driver = createDriver({
    store,
    timers,
    onFault,
    nodeKey,
    onCertified,
    onForgery: (forgery) => forgeries.record(forgery),
    overlay: late,
    keys: {
      signer: (epoch) => (data.files.areNamesDamaged ? undefined : votingKeys.signer(epoch)),
      erase: (epoch) => votingKeys.erase(epoch),
    },
    signatures: nodeSignatures,
    settings: settings.deciding,
    verification,
    isApprovedByOperator: (manifest) => data.approvals.has(manifest),
    onManifest(chain) {
      epochReport.begin()
      runReportingFault(data.recordLastVote, onFault)
      runReportingFault(() => updateVotingKeys(chain), onFault)
      late.opened?.onKnownNodesChanged()
    },
  })
  const epochReport = createEpochReport(() => driver, loggers.node)
  if (!driver.status.settled) epochReport.begin()
  const federation = createLiveFederation(opened, driver)
  const presences = new PresenceTable({
    federationId: federation.id,
    nodeKey,
    clock,
    signatures: nodeSignatures,
    chain: () => driver.chain,
  })
  const reports = new PeerReports({ connected: () => late.peers(), clock })
  const memberAddresses = new MemberAddresses({
    path: paths.memberAddresses,
    manifest: () => federation.current,
    recoveryId: newestRecoveryOf(opened.chain)?.recovery.id,
    presenceOf: (member) => presences.of(member)?.presence,
  })
  const ages = new NameAges({
    names: store,
    hasOtherMembers: () => federation.current.members.length > 1,
    askStoredTimes: (slot) => driver.askStoredTimes(slot),
  })
  const proposals = new ProposalExchange({
    federation,
    driver,
    timers,
    clock,
    approvals: data.approvals,
    overlay: late,
    signatures: nodeSignatures,
  })
  return {
    federation,
    driver,
    late,
    nextVotingKey,
    verification,
    epochReport,
    presences,
    reports,
    memberAddresses,
    ages,
    newNames: new NewNames({ names: store, clock, issuedAtAgeMs: settings.issuedAtAgeMs }),
    forgeries,
    audit: new SuccessionAudit({ names: store, driver, timers, onFault }),
    proposals,
  }
}

export type ConsensusServices = ReturnType<typeof buildConsensus>

/**
 * Builds the store of invitation codes that are valid at this member, for federations whose names are by invitation.
 */
export function buildInvitationCodeStore(
  { options, data }: SharedContext,
  { federation, driver }: ConsensusServices,
): InvitationCodeStore {
  return new InvitationCodeStore({
    path: dataPaths(options.dataDirectory).invitations,
    federationId: federation.id,
    nodeKey: federation.nodeKey,
    issuedAtAgeMs: options.settings.issuedAtAgeMs,
    oldestEpoch: () => driver.chain.length - 2,
    names: data.store,
  })
}
