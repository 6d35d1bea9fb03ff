/** Brings a ballot to all members of a poll, on a lane that is used for nothing else. docs/protocol/polls.md, "Ballots". */
import type { Manifest } from '../../../proto/members/manifest.js'
import { type Ballot, ballotId, receiptSigningBytes } from '../../../proto/polls/ballot.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Context } from '../context.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { Federation } from '../nodes/federation.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import type { Deadline } from '../waiting.js'
import { askMembers, askWithFile } from './ask-members.js'

/** A member's word that it holds the ballot. */
export interface Receipt {
  readonly member: number
  readonly signature: Uint8Array
}

export interface Casting {
  readonly file: PollFile
  readonly ballot: Ballot
  /** Those that are there already. */
  readonly receipts: readonly Receipt[]
}

/**
 * Asks each member that has not signed for it yet.
 * @returns all receipts that are there then
 * @throws ClientError as `expectApart`; `unreachable`, `aborted`, `closed`
 */
export async function castBallot(
  context: Pick<Context, 'openFresh' | 'canBeApart'>,
  manifest: Manifest,
  { file, ballot, receipts }: Casting,
  deadline: Deadline,
): Promise<readonly Receipt[]> {
  expectApart(context)
  const client = await context.openFresh(deadline)
  try {
    const { federation } = client
    const members = manifest.members.flatMap((_, member) => {
      return receipts.some((one) => one.member === member) ? [] : [member]
    })
    const ask = (node: IntroducedNode, share: Deadline) =>
      castAt(federation, node, { file, ballot }, share)
    const asked = await askMembers(federation, manifest, { members, ask }, deadline)
    const given = asked.flatMap(({ member, answer }): Receipt[] => {
      return answer === undefined ? [] : [{ member, signature: answer }]
    })
    return [...receipts, ...given]
  } finally {
    await client.close()
  }
}

/** Told before somebody chooses. @throws ClientError `refused` when a ballot could only leave by the way by which its voter logs in */
export function expectApart({ canBeApart }: Pick<Context, 'canBeApart'>): void {
  if (canBeApart) return
  const sentence =
    'You cannot vote through a nym-client, because members could see whose vote it is. Connect without --nym-client.'
  throw new ClientError('refused', sentence)
}

async function castAt(
  federation: Federation,
  { address, presence }: IntroducedNode,
  { file, ballot }: Pick<Casting, 'file' | 'ballot'>,
  deadline: Deadline,
): Promise<Uint8Array> {
  const request = { kind: 'cast-ballot', fileHash: file.hash, ballot } as const
  const cast = () => federation.ask(address, request, deadline)
  const { receipt } = (await askWithFile(federation, { address, file }, deadline, cast)).body
  const signed = receiptSigningBytes(file, ballotId(ballot))
  if (portableSignatures.verifyEd25519(presence.nodeKey, signed, receipt)) return receipt
  throw misbehaviour(address, 'answer', 'its receipt for a ballot is not valid.')
}
