/** What each member said when a quorum was asked, as it is told to the user. */
/** Who holds a name, as far as an error has to say it. */
export interface Holder {
  readonly ownerKey: Uint8Array
  readonly fingerprint: string
  readonly sequence: number
  /** By the owner's own clock. */
  readonly sinceMs: number
}

export type MemberAnswer =
  /** These three count: by a member that has settled in the newest epoch. */
  | 'held'
  | 'retired'
  | 'absent'
  /** It takes part in deciding a registration, of which it has no certificate yet. */
  | 'pending'
  /** It has not caught up: with its epoch, or with what was verified here before. */
  | 'lagging'
  | 'refused'
  /** Its statement does not hold. */
  | 'caught'
  | 'silent'
  /** No address of it is known. */
  | 'unknown'
  | 'not-asked'

export interface MemberView {
  /** Index in the manifest. */
  readonly member: number
  readonly nodeKey: Uint8Array
  /** Mixnet address, if one is known. */
  readonly node: string | undefined
  readonly said: MemberAnswer
  /** Of the certificate that it gave. */
  readonly sequence: number | undefined
  /** Why it does not count, in a sentence. */
  readonly reason: string | undefined
}

/** The answer of each member when a lookup has asked a quorum. */
export interface QuorumView {
  /** Of the newest manifest; every answer that counts names it. */
  readonly epoch: number
  /** By rising index: all of them, asked or not. */
  readonly members: readonly MemberView[]
  /** How many answers it takes. */
  readonly needed: number
  /** How many count. None of these members knows of anything beyond what was found. */
  readonly agreeing: number
}

const counting: readonly MemberAnswer[] = ['held', 'retired', 'absent']

export function counts({ said }: Pick<MemberView, 'said'>): boolean {
  return counting.includes(said)
}

export function viewOf(epoch: number, members: readonly MemberView[], needed: number): QuorumView {
  return { epoch, members, needed, agreeing: members.filter(counts).length }
}

/** Why there is no answer, and what is known all the same. */
export function noQuorumSentence(
  name: string,
  view: QuorumView,
  known: Holder | undefined,
): string {
  const { agreeing, needed, members, epoch } = view
  const failed = members.filter((one) => !counts(one)).map(failureText)
  const best =
    known === undefined
      ? 'No member has a valid registration of it.'
      : `The last verified registration is number ${known.sequence} by key ${known.fingerprint}. There may be a newer one.`
  return `Only ${agreeing} of ${needed} required members gave an answer about '${name}' (epoch ${epoch}, ${members.length} members): ${failed.join(', ')}. ${best}`
}

/** `member 2 does not answer` and the like. */
export function failureText({ member, said }: Pick<MemberView, 'member' | 'said'>): string {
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
  return members.filter((one) => one.said !== 'not-asked' && !counts(one)).map(failureText)
}
