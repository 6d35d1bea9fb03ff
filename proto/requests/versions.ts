/**
 * The feature versions that a client and a node negotiate in a Hello. In all of them, frames begin with
 * `protocolVersion`.
 */
import { protocolVersion } from './framing.js'

/** From this version on, the node has a blob store for files. */
export const blobStoreVersion = 2
/** From this version on, the node understands requests for push notifications. */
export const pushVersion = 3
/** From this version on, the node accepts contact tokens, and reserves mailbox space for contacts. */
export const contactTokensVersion = 4
/** From this version on, the node takes part in polls. */
export const pollVersion = 5
/** From this version on, the node can sign tickets with its share of an absent member's key. */
export const keySharesVersion = 6
/** From this version on, the answer to a Hello carries challenges, and a login can carry contact tokens. */
export const quickLoginVersion = 7
/** From this version on, the answer to a Hello can announce the name that receives reports of abuse. */
export const reportsVersion = 8
/** From this version on, a lookup can ask for suspensions, and the node serves the labels of members. */
export const ordersVersion = 9
/** From this version on, the chain of manifests can contain recoveries. A recovered node serves no earlier version. */
export const recoveryVersion = 9
/** From this version on, a push address can come with the keys for which its notifications are encrypted. */
export const pushKeysVersion = 10
/** From this version on, a lookup can ask for a checkpoint and for proofs that its answers are complete. */
export const checkpointsVersion = 11
/** From this version on, a lookup can ask for the proof that the checkpoint includes a certificate of a closed epoch. */
export const inclusionVersion = 12
/** From this version on, requests and responses have an extension list, and a commit slot can be read. */
export const extensionsVersion = 13
/** The versions that a client offers in its Hello. */
export const helloVersions: readonly number[] = [
  protocolVersion,
  blobStoreVersion,
  pushVersion,
  contactTokensVersion,
  pollVersion,
  keySharesVersion,
  quickLoginVersion,
  reportsVersion,
  recoveryVersion,
  pushKeysVersion,
  checkpointsVersion,
  inclusionVersion,
  extensionsVersion,
]
