/** The exports that `rookery/names` has both in Node.js and in browsers. None of them loads a Nym client. */
export type { LookupOptions } from '../core/connect.js'
export { ClientError, type ClientErrorCode } from '../core/errors.js'
export type { LookupResult } from '../core/names/lookup-result.js'
export type * from './interface/records.js'
export type * from './interface/resolver.js'
export {
  checkProofFile as verifyProof,
  type ProofFileOptions,
  type ProvenName,
} from './proofs/check-proof-file.js'
