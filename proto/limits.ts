/**
 * All size limits of protocol messages. Each name includes its unit. See docs/protocol/README.md and
 * docs/protocol/requests.md.
 */

/** The size of ids, hashes and slots (SHA-256). Node keys and voting keys (Ed25519) have the same size. */
export const hashBytes = 32
export const nodeKeyBytes = 32
/** The size of an owner key or device key: P-256 in SEC1 compressed form. */
export const ownerKeyBytes = 33
/** The size of both Ed25519 and P-256 (r || s) signatures. */
export const signatureBytes = 64
/** The size of the random nonce that the owner puts in a registration. */
export const nonceBytes = 16
export const requestIdBytes = 16
/** The maximum number of versions in a Hello. A real client never needs more. */
export const versionsMax = 16
/**
 * The maximum number of mixnet addresses in an invite. Clients learn the rest of the federation from a Presence
 * request.
 */
export const inviteAddressesMax = 16
/** The maximum size of a challenge, which is opaque to clients. It has space for a time, random bytes and an HMAC. */
export const challengeBytesMax = 64

/** The upper bound on the length of names under any policy, so that sizes are known before the policy is. */
export const nameLengthLimit = 64
/** The maximum number of devices of a name. See docs/protocol/names.md, "Registrations". */
export const devicesMax = 8
export const homeNodesMax = 3
/**
 * With eight devices, three home nodes and the longest name, a registration has 596 bytes. The rest is reserved for a
 * recovery key.
 */
export const registrationBytesMax = 800
/** Fits a registration with two signatures and its proof-of-work counter. */
export const signedRegistrationBytesMax = 1_000

/** The maximum number of votes that are signed as one batch. */
export const batchVotesMax = 64
/** The length of a Merkle path in a batch of 64 votes. */
export const batchPathLengthMax = 6
/** The maximum size of a vote, or of the signed part of a proposal. */
export const voteBytesMax = 128
export const voteBatchBytesMax = 10_240
/** The maximum number of members in an epoch. The size of certificates grows with it. */
export const membersMax = 64
/** The maximum number of libp2p addresses of a node: enough for a few networks, each by IP address and by host name. */
export const multiaddrsMax = 8
export const multiaddrLengthMax = 256
/** Fits 64 members with 1,000 bytes each, for two keys and their addresses. */
export const manifestBytesMax = 65_536
/** Fits a manifest with the approvals and precommits of all members. */
export const certifiedManifestBytesMax = 131_072
/** Fits the two hashes and two numbers of a recovery record. */
export const recoveryRecordBytesMax = 96
/** Fits the precommits of a quorum of 64 members, each with a signature and six hashes. */
export const certificateBytesMax = 24_576
export const presenceBytesMax = 4_096
export const signedPresenceBytesMax = 4_200
/** Fits all members and all nodes of the federation's own mixnet, each with a key and three numbers. */
export const qualityReportBytesMax = 65_536
export const signedQualityReportBytesMax = 65_664
/**
 * The maximum number of nym-nodes that one member lists for the federation's own mixnet. `nymNodesMax` limits the
 * total.
 */
export const namedNymNodesMax = 64
export const nymNodesMax = 1_024
export const hostLengthMax = 253
export const nymNodeListBytesMax = 20_480
export const signedNymNodeListBytesMax = 20_600
export const absenceBytesMax = 256
/** The maximum number of vouchers that one member issues per day. Every other member stores a week's worth of them. */
export const vouchersPerDayMax = 200
export const voucherBytesMax = 128
export const signedVoucherBytesMax = 200
/**
 * The size of an invitation code's secret. `invitationNodeBytes` is the size of its prefix of the issuing member's node
 * key.
 */
export const invitationSecretBytes = 16
export const invitationNodeBytes = 6
/** The maximum number of invitation codes that a name may deposit at its home node per month. */
export const invitationsPerMonthMax = 3
/** Fits the larger kind of claim: a manifest with the approvals of 64 members. */
export const claimBytesMax = 73_728
/** Fits content of the size of a claim. */
export const approvalNoticeBytesMax = 73_856
export const signedApprovalNoticeBytesMax = 73_984
export const orderEntriesMax = 256
/** The maximum number of ids in one request for missing orders. */
export const knownOrdersMax = 1_024
export const orderSaltBytes = 16
/** The maximum lengths of a member's label and contact in UTF-16 units. Each is shown on one line. */
export const memberLabelLengthMax = 40
export const memberContactLengthMax = 100
/** Fits the longest label and contact, at three bytes for each unit. */
export const orderEntryBytesMax = 512
/** Fits 256 of the largest entries with the approvals of 64 members. */
export const orderBytesMax = 131_072
/** Fits the largest entry with its path and the approvals of 64 members. */
export const orderProofBytesMax = 5_376
/** Fits the signatures of 64 members. */
export const checkpointBytesMax = 4_608
/** Slots have 256 bits, so the tree over them has at most this many hashes on a path beside one fork. */
export const slotPathMax = 255
/** Fits two slot proofs whose paths have the greatest length. */
export const nameProofBytesMax = 34_816
/** The time to verify a chain grows with the square of its length. This is a new epoch every day for eleven years. */
export const proofFileManifestsMax = 4_096
/** A checkpoint is fresh if its time differs from the reader's own clock by at most this much. */
export const checkpointFreshMs = 10 * 60_000
/** A node adds further names to an answer with proofs as long as that fits into this many reply packets. */
export const provenLookupPackets = 2
/** Fits a proposal with its claim and the prevotes of its valid round. */
export const proposalBytesMax = 98_304
export const epochCloseBytesMax = 256
/**
 * The maximum size of one part of an epoch close's content: about 70 of the largest locks, or 15,000 certified slots.
 */
export const closeContentPartBytesMax = 1_048_576
/** Fits two signed statements, or an epoch close with four Merkle paths of up to 53 hashes. */
export const evidenceBytesMax = 12_288
/** The length of a Merkle path in a tree of 2^53 leaves, the most that a JavaScript number can count. */
export const pathLengthMax = 53

/** The maximum size of a request. A Send with the largest envelope has 65,726 bytes. */
export const requestBytesMax = 66_560
/**
 * The maximum size of a request that carries no envelope, key packages, file chunk or poll. The largest registration
 * has 897 bytes.
 */
export const smallRequestBytesMax = 4_096
/** The size of a message id. A message is identified by its recipient and this random id. */
export const messageIdBytes = 16
export const receiptKeyBytes = 32
/**
 * The size of a contact token. A name gives it to its contacts, so that its home nodes reserve mailbox space for their
 * envelopes.
 */
export const contactTokenBytes = 16
/**
 * The number of contact tokens that are valid at once: the current one, and the previous one, which some contacts still
 * use.
 */
export const contactTokensMax = 2
/**
 * The maximum size of an envelope in a mailbox: about ten pages of text, or the Welcome to a group of about 150
 * devices.
 */
export const envelopeBytesMax = 65_536
/** The size of `CommitOrder.group`, the random id under which the sequencer orders a group's commits. */
export const orderGroupBytes = 32
/** The maximum number of messages in one Acknowledge request. */
export const acknowledgedMax = 64
/** The maximum size of an MLS key package. A typical one has about 450 bytes. */
export const keyPackageBytesMax = 2_048
/** The maximum number of key packages that are published in one request. */
export const keyPackagesMax = 32
/** Ninety days. A device that is offline for longer is added to groups with its last-resort key package. */
export const keyPackageLifetimeSecondsMax = 7_776_000
/** The size of the random id of a file in a node's blob store. Any client that knows the id can download the file. */
export const fileIdBytes = 32
/** The maximum size of a file chunk. With the name and file id it fits into one request, and into 41 reply packets. */
export const fileChunkBytesMax = 65_000
/**
 * The maximum number of chunks of a file. It allows 12 MiB in chunks of 12 KiB, the size that works best on lossy
 * links.
 */
export const fileChunksMax = 1_024
/** The maximum size of a file. Uploading or downloading it through the public mixnet takes about three minutes. */
export const fileBytesMax = 12 * 1_024 * 1_024
/** The size of a push token, the unguessable value under which a push relay stores a browser's push address. */
export const pushTokenBytes = 32
/** The size of a push frame between nodes: a push token with its protobuf tag and length. */
export const pushFrameBytes = 34
/**
 * The maximum length of a push address, the URL at a browser's push service. Those of Windows have about 500
 * characters, and all others fewer.
 */
export const pushAddressLengthMax = 2_000
/**
 * The size of the VAPID key by which a push service knows the push relay: P-256, SEC1 uncompressed, as browsers expect
 * it.
 */
export const vapidKeyBytes = 65
/** The sizes of a push subscription's public key (`p256dh`) and authentication secret (`auth`), as in RFC 8291. */
export const pushPublicKeyBytes = 65
export const pushAuthSecretBytes = 16
/**
 * The maximum number of names in one Lookup. In a small federation, about this many certificates fit into one reply
 * packet.
 */
export const lookupNamesMax = 4
/** The maximum size of a response. Responses with manifests or presences span several packets. */
export const responseBytesMax = 262_144
/** The measured payload of one mixnet reply packet (docs/protocol/requests.md, "Reply blocks"). */
export const replyPacketBytes = 1_604
/**
 * The number of single-use reply blocks that a node holds for a client during a session. Both sides rely on this
 * number: each request in the session replaces the blocks that were used.
 */
export const replyBlocksKept = 10
/** The maximum length of the error message in a refusal. */
export const refusalMessageLengthMax = 500
export const versionLengthMax = 64
/** A Nym address has three base58 keys (44 + 1 + 44 + 1 + 44 characters). The rest allows for other transports. */
export const mixnetAddressLengthMax = 256

/** The most proof of work that a policy may require. A higher value can only be a mistake. */
export const admissionBitsMax = 40
/** The latest time that a Date can represent, about 273,000 years from now. Formatting a later time would throw. */
export const timeMsMax = 8_640_000_000_000_000
/** Ten years. No policy needs a longer duration, and sums of times stay far below 2^53. */
export const durationMsMax = 315_576_000_000

/** The maximum number of ranges in one set reconciliation request. One message answers all of them. */
export const askedRangesMax = 64
/**
 * The maximum number of ranges in a reconciliation answer: every requested range split into 16, about 40 KB of digests.
 */
export const messageRangesMax = 1_024
/** The maximum number of (slot, id) pairs that an answer lists for a range in which the requester has none. */
export const rangePairsMax = 32
/** The maximum number of (slot, id) pairs in a reconciliation answer: a full list for every requested range, 140 KB. */
export const messagePairsMax = 2_048
/**
 * The maximum number of (slot, id) pairs that an answer lists for a range in which the requester has some. Splitting
 * the range into 16 digests costs as much as nine pairs.
 */
export const listedPairsMax = 8
/** The maximum number of certificates that a node requests at once: about 300 KB in a federation of four. */
export const wantedSlotsMax = 256
/** The maximum number of certificates in one message: about 75 KB in a federation of four, and 1.5 MB at most. */
export const messageCertificatesMax = 64
/** The maximum number of its own (slot, id) pairs that a node reads to compare a range. */
export const comparedPairsMax = 256

/** The maximum size of a frame on a relay stream: the largest envelope with its metadata. */
export const relayFrameBytesMax = 66_560
/**
 * The maximum number of messages in a frame between nodes. One turn of the consensus driver handles 256 inputs, and
 * sends a few messages for each.
 */
export const frameMessagesMax = 1_024
/**
 * The size at which a sender stops adding messages to a frame. Later frames then wait only a millisecond or two behind
 * it.
 */
export const frameBytesTarget = 65_536
/** The maximum size of a gossip frame: an almost full frame plus the largest gossiped message, a certified manifest. */
export const gossipFrameBytesMax = 262_144
/**
 * The maximum size of a stream frame: an almost full frame plus the largest message, a part of an epoch close's
 * content.
 */
export const streamFrameBytesMax = 1_179_648
/** The maximum size of a message between nodes: an epoch close with one part of its content. */
export const peerMessageBytesMax = 1_052_672
/**
 * The maximum number of votes with proofs in one message: enough for quorums of prevotes and precommits from several
 * rounds.
 */
export const votesMax = 256
/**
 * The maximum number of certified slots (575 KB) in one part of an epoch close's content. `partLocksMax` does the same
 * for locks.
 */
export const partCertifiedMax = 8_192
export const partLocksMax = 40
/**
 * The maximum number of parts of an epoch close's content, enough for two million names. The receiver buffers them
 * until all have arrived.
 */
export const closeContentPartsMax = 256

// ---- envelopes
/**
 * The sizes to which envelopes are padded. A response with one envelope of the smallest size fits into one reply
 * packet. The largest size leaves space for the other fields of a Send.
 */
export const envelopeBuckets: readonly number[] = [1_400, 2_900, 6_000, 12_000, 24_000, 65_000]
export const groupIdBytes = 32
/**
 * The maximum number of devices in a group. A Welcome for all of them, at about 450 bytes each, still fits into an
 * envelope.
 */
export const groupDevicesMax = 100
/** The maximum lifetime of a key package, 90 days. A device that was offline for longer first publishes new ones. */
export const keyPackageLifetimeMsMax = 7_776_000_000
/** The maximum length of a group's title in UTF-16 units. It is shown on one line. */
export const groupTitleLengthMax = 64
/**
 * The maximum size of a group's metadata (`GroupFacts`): the longest title in UTF-8, the longest name and a node key.
 */
export const groupMetadataBytesMax = 320
/** The maximum length of a message's text in UTF-16 units. It fits into an envelope even at three bytes per unit. */
export const textLengthMax = 16_000
/** The maximum size of an encoded `Content`. It fits the longest text at three bytes of UTF-8 per UTF-16 unit. */
export const contentBytesMax = 49_152
/** The answer to a gap request has room for the largest content, and for the names of its recipients. */
export const gapAnswerBytesMax = contentBytesMax + 12_288
export const receiptIdsMax = 64
/** The maximum length of a system message, which describes an event in a group on one line. */
export const systemMessageLengthMax = 200
export const fileKeyBytes = 32
export const filePreviewBytesMax = 2_048
export const fileNameLengthMax = 200
export const fileTypeLengthMax = 100
/** The maximum length of a file's caption. With the file's preview and name it still fits into `contentBytesMax`. */
export const captionLengthMax = 15_000
/** The maximum length of a user's display name in UTF-16 units. It is shown on one line. */
export const displayNameLengthMax = 40
/**
 * The maximum size of a profile picture. Its message then fits into an envelope of 12,000 bytes, even for eight
 * devices.
 */
export const profilePictureBytesMax = 10_000
/**
 * The maximum width and height of a profile picture. It is shown small, and a larger one would cost the viewer much
 * memory even if its file is small.
 */
export const profilePixelsMax = 512
export const epochAuthenticatorBytes = 32
/** Fits a `RejoinClaim` with the longest name. */
export const rejoinClaimBytesMax = 224
/** Fits a `RejoinClaim` and its signature. */
export const rejoinRequestBytesMax = 320
/** The size of the secret in a group's join link. Any user who knows it can request to join. */
export const linkSecretBytes = 16
/** Fits the signed part of a join request (`KnockClaim` on the wire) with the longest name. */
export const joinRequestClaimBytesMax = 160
/** Fits a join request (`Knock` on the wire): the signed part and its signature. */
export const joinRequestBytesMax = 240

// ---- polls
export const questionLengthMax = 300
export const choicesMin = 2
/** The most choices that a poll can have. */
export const choicesMax = 10
export const choiceLengthMax = 100
/** Fits a question and ten choices at three bytes per UTF-16 unit, and the longest name. */
export const pollHeadBytesMax = 4_120
/** A poll runs for at most a year, so that members do not store its data forever. */
export const pollDaysMax = 366
/** The highest minimum age that a poll may require of names: a hundred years, which no name exceeds. */
export const ageDaysMax = 36_500
/** The maximum number of days of a pass. Each member generates a separate key for each day. */
export const passDaysMax = 31
/** The maximum number of poll keys in one response. */
export const pollKeysMax = 31
/** Fits a pass of 31 days with 10 members, or a vote with 64 members. */
export const pollFileBytesMax = 65_536
export const blsKeyBytes = 48
export const keyProofBytes = 80
export const blsSignatureBytes = 96
/** The size of a ticket's set of signers, with one bit per member. */
export const signersBytes = 8
export const ballotBytesMax = 320
/** The maximum number of ballots in one response, about 180 KB. */
export const ballotsReadMax = 600
export const ballotIdsReadMax = 6_000

/** The number of recovery words, which encode the 32 bytes of an owner key and a checksum. */
export const recoveryPhraseLength = 24

// ---- nymCHAT
/** The largest frame that Python's websockets library accepts (docs/protocol/nym.md, "The websocket of nym-client"). */
export const nymchatFrameBytesMax = 1_048_576
/** The maximum nesting depth of JSON. nymCHAT's clients use five levels. */
export const nymchatDepthMax = 64
/**
 * The maximum number of values in one JSON text. nymCHAT's texts have about twenty, and a parsed value takes far more
 * memory than its text.
 */
export const nymchatValuesMax = 10_000
/**
 * A message counts as delivered if its recipient is heard from at least this long after it was sent. That is longer
 * than a reply takes through the mixnet.
 */
export const nymchatConfirmMs = 10_000

/** The size of an encoded record set, with its signature. */
export const recordSetBytesMax = 4_096
