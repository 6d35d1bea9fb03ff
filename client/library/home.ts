/**
 * The entry `rookery/home`: for programs in Node.js that manage a home folder themselves, as the commands do. Almost every
 * command loads this file, so large modules must stay behind `import()`.
 */
import type { Client } from '../core/connect.js'
import type { LookupResult } from '../core/names/lookup-result.js'
import type {
  NymchatConnection,
  NymchatServer,
  OnlineAccount,
  StoredNymchatAccount,
} from './nymchat/online-account.js'

export type { CheckCode } from '../doctor/advice.js'
export type { DiagnosisOptions } from '../doctor/diagnose.js'
export type { ConnectionCheck, Diagnosis } from '../doctor/report.js'
export { checkCarrierConfiguration } from '../mixnet/open-carrier.js'
export { assertNoHome, defaultHome, type Home, hasHome } from '../store/home.js'
export type {
  NymchatAccount,
  NymchatContact,
  NymchatMemory,
  NymchatText,
} from '../store/nymchat-store.js'
export {
  type PassphraseReadings,
  passphraseForEncryption,
  tryEachPassphraseReading,
} from '../store/passphrase.js'
export {
  describeNodesFromCache,
  fetchFederationNodes,
  fetchLabelsIfPossible,
  type KnownNode,
  type ListedNode,
} from './home-nodes/federation-nodes.js'
export { givenOrStoredInvite, type InviteErrors } from './homes/choose-invite.js'
export { currentInviteOf } from './homes/current-invite.js'
export { diagnoseConnection, type HomeDiagnosisOptions } from './homes/diagnose-home.js'
export {
  type BackupSummary,
  createBackup,
  type LockedBackup,
  type NewBackup,
  openLockedBackup,
  replaceFormerDevices,
  type UnlockedBackup,
} from './homes/home-backups.js'
export {
  devicesFromLookup,
  findRequestedDeviceCode,
  listNamesWithKeys,
  loadAllNameStates,
  loginPublicKeyOf,
  type NameState,
  registerWithoutLogin,
} from './homes/home-names.js'
export { parseStoredMixnet, type TransportFactories } from './homes/mixnet.js'
export {
  type HomeUse,
  type HomeWithRookery,
  type OpenForCommandOptions,
  openForCommand,
} from './homes/open-for-command.js'
export {
  type CommandHomeOptions,
  type HomeConnectOptions,
  type OpenedHome,
  openHomeForCommand,
} from './homes/opened-home.js'
export type {
  NymchatConnection,
  NymchatServer,
  OnlineAccount,
  StoredNymchatAccount,
} from './nymchat/online-account.js'
export { recordProblem } from './report/problems.js'

/** Connects an account of the home to its nymCHAT server, runs `work`, and disconnects once the pending messages have left. */
export async function withNymchatAccount<T>(
  server: NymchatServer,
  account: StoredNymchatAccount,
  connection: NymchatConnection,
  work: (account: OnlineAccount) => Promise<T>,
): Promise<T> {
  const { withOnlineAccount } = await import('./nymchat/online-account.js')
  return withOnlineAccount(server, account, connection, work)
}

/** Returns the text of a proof file that anybody can verify offline, or undefined if no checkpoint has confirmed the lookup. */
export async function proofFileOf(
  { manifests }: Pick<Client, 'manifests'>,
  result: LookupResult,
): Promise<string | undefined> {
  return (await import('../core/names/proof-file.js')).formatProofFile(manifests, result)
}
