/** The entry point `rookery`, for programs in Node.js. docs/library.md is the manual. */

export type { ManifestChain } from '../../proto/members/manifest.js'
export type { CarrierConfiguration } from '../mixnet/open-carrier.js'
export { defaultHome, hasHome } from '../store/home.js'
export type { PassphraseSource } from '../store/sealed-keys.js'
export { saveFile } from './chats/save-file.js'
export { type PictureToSend, pictureToSend, smallPicture } from './chats/small-picture.js'
export * from './common.js'
export { type RestoreOptions, restoreHome } from './homes/restore-home.js'
export { openRookery, type RookeryOptions } from './open-rookery.js'
export { countPollFile } from './polls/count-natively.js'
export { type MergedPoll, mergePollFiles } from './polls/merge-poll-files.js'
export {
  checkProofFile,
  type ProofFileOptions,
  type ProvenName,
} from './proofs/check-proof-file.js'
