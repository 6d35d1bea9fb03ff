/** Describes each member's response to a quorum lookup, in the form that is shown to the user. */
/** The owner of a name, as lookups and errors report it. */
export interface Holder {
  readonly ownerKey: Uint8Array
  readonly fingerprint: string
  readonly sequence: number
  /** The time of the registration by the owner's own clock, in milliseconds since 1970. */
  readonly sinceMs: number
}

export type MemberAnswer =
  /** These three responses count towards the quorum. They come from a member that has settled in the newest epoch. */
  | 'held'
  | 'retired'
  | 'absent'
  /** The member is voting on a registration of the name, and has no certificate for it yet. */
  | 'pending'
  /** The member has not caught up with its epoch, or with a certificate that this client has already verified. */
  | 'lagging'
  | 'refused'
  /** The member's response failed verification. */
  | 'caught'
  | 'silent'
  /** The member's address is unknown. */
  | 'unknown'
  | 'not-asked'

export interface MemberView {
  /** The member's index in the manifest. */
  readonly member: number
  readonly nodeKey: Uint8Array
  /** The member's mixnet address, if it is known. */
  readonly node: string | undefined
  readonly said: MemberAnswer
  /** The sequence number of the certificate that the member returned, if any. */
  readonly sequence: number | undefined
  /** A sentence that explains why the response does not count, if it does not. */
  readonly reason: string | undefined
}

/** The answer of each member when a lookup has asked a quorum. */
export interface QuorumView {
  /** The epoch of the newest manifest. Every response that counts names this epoch. */
  readonly epoch: number
  /** All members, whether they were asked or not, in manifest order. */
  readonly members: readonly MemberView[]
  /** The number of responses that form a quorum. */
  readonly needed: number
  /** The number of responses that count. None of these members knows a newer registration than the result. */
  readonly agreeing: number
}

const countingAnswers: readonly MemberAnswer[] = ['held', 'retired', 'absent']

export function countsTowardsQuorum({ said }: Pick<MemberView, 'said'>): boolean {
  return countingAnswers.includes(said)
}

export function createQuorumView(
  epoch: number,
  members: readonly MemberView[],
  needed: number,
): QuorumView {
  return { epoch, members, needed, agreeing: members.filter(countsTowardsQuorum).length }
}

/**
 * Returns the message of a `no-quorum` error: which members failed, and the newest registration that is known anyway.
 */
export function noQuorumMessage(name: string, view: QuorumView, known: Holder | undefined): string {
  const { agreeing, needed, members, epoch } = view
  const failed = members.filter((one) => !countsTowardsQuorum(one)).map(describeMemberAnswer)
  const best =
    known === undefined
      ? 'No member has a valid registration of it.'
      : `The last verified registration is number ${known.sequence} by key ${known.fingerprint}. There may be a newer one.`
  return `Only ${agreeing} of ${needed} required members gave an answer about '${name}' (epoch ${epoch}, ${members.length} members): ${failed.join(', ')}. ${best}`
}

/** Describes a member's response in a short phrase, such as `member 2 does not answer`. */
export function describeMemberAnswer({
  member,
  said,
}: Pick<MemberView, 'member' | 'said'>): string {
  const texts: Readonly<Record<MemberAnswer, string>> = {
    held: 'answered',
    retired: 'answered',
    absent: 'answered',
    pending: 'is still deciding a registration',
    lagging: 'is not up to date',
    refused: 'refuses',
    caught: 'gave an invalid answer',
    silent: 'does not answer',
    unknown: 'has no known address',
    'not-asked': 'was not asked',
  }
  return `member ${member} ${texts[said]}`
}

/** Returns a phrase such as `member 2 does not answer` for each member that was asked and whose answer does not count. */
export function quorumFailures(members: readonly Pick<MemberView, 'member' | 'said'>[]): string[] {
  return members
    .filter((one) => one.said !== 'not-asked' && !countsTowardsQuorum(one))
    .map(describeMemberAnswer)
}
