/** Helpers that act as organisers and voters of polls at real nodes, through a `Caller`. */

import { randomBytes } from 'node:crypto'
import { nodeEd25519Signer } from '../../../node/keys/signatures.js'
import type { RunningNode } from '../../../node/start-node.js'
import { utcDayNumberOf } from '../../../proto/basics/days.js'
import {
  type Ballot,
  type PollTicket,
  signBallot,
  ticketBytesToBlindSign,
} from '../../../proto/polls/ballot.js'
import {
  type BlindedMessage,
  blind,
  combineAndUnblindSignatures,
} from '../../../proto/polls/blind-signatures.js'
import {
  encodePollFile,
  encodePollHead,
  type PollFile,
  type PollHeadContent,
  type PollKey,
  pollSigningBytes,
  type SignedPollHead,
} from '../../../proto/polls/poll-file.js'
import type { TicketAck, TicketRequest } from '../../../proto/polls/ticket-request.js'
import { ticketRequestSigningBytes } from '../../../proto/requests/polls.js'
import type { ResponseBody } from '../../../proto/requests/requests.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import { type Caller, expectKind } from './node.js'

/** A user with a registered name, and the first key that the name lists. */
export interface Person {
  readonly name: string
  readonly device: Signer
}

export function signedHead(
  { federationId, status }: RunningNode,
  organiser: Person,
  nowMs: number,
  content: Partial<PollHeadContent> = {},
): SignedPollHead {
  const today = utcDayNumberOf(nowMs)
  const head = encodePollHead({
    federationId,
    epoch: status().epoch,
    organiser: organiser.name,
    device: organiser.device.publicKey,
    kind: 'vote',
    question: 'Where do we meet?',
    choices: ['At the lake', 'In the wood'],
    firstDay: today,
    lastDay: today + 6,
    ageDays: 0,
    random: new Uint8Array(randomBytes(32)),
    ...content,
  })
  return { head, signature: organiser.device.sign(pollSigningBytes(head)) }
}

/** Requests a member's keys for a poll. */
export async function keysOfNode(
  caller: Caller,
  { head, signature }: SignedPollHead,
): Promise<readonly PollKey[]> {
  return expectKind(await caller.ask({ kind: 'open-poll', head, signature, day: 0 }), 'open-poll')
    .keys
}

/**
 * Builds the poll file and stores it at every member.
 * @param callers One for each member, in the order of the manifest.
 */
export async function openPoll(
  callers: readonly Caller[],
  signed: SignedPollHead,
): Promise<PollFile> {
  const members = await Promise.all(
    callers.map(async (caller, member) => ({ member, keys: await keysOfNode(caller, signed) })),
  )
  const file = encodePollFile(signed, members)
  for (const caller of callers)
    expectKind(await caller.ask({ kind: 'keep-poll', file }), 'keep-poll')
  return file
}

/** A voter, with the secrets that its device stores before it contacts any member. */
export class Voter {
  readonly person: Person
  readonly key = nodeEd25519Signer(randomBytes(32))
  readonly #file: PollFile
  readonly #day: number
  readonly #blinded: BlindedMessage

  constructor(file: PollFile, person: Person, day = 0) {
    this.person = person
    this.#file = file
    this.#day = day
    const message = ticketBytesToBlindSign(file, { key: this.key.publicKey, day })
    this.#blinded = blind(message, new Uint8Array(randomBytes(48)))
  }

  draw(caller: Caller, blinded = this.#blinded.point): Promise<ResponseBody> {
    const { device } = this.person
    const asked = { ...this.#drawOf(blinded), device: device.publicKey }
    const signature = device.sign(ticketRequestSigningBytes(asked))
    return caller.ask({ kind: 'draw-ballot', ...asked, signature })
  }

  #drawOf(blinded = this.#blinded.point): TicketRequest {
    const { name } = this.person
    return { pollId: this.#file.head.id, day: this.#day, name, blinded }
  }

  async note(member: number, caller: Caller): Promise<TicketAck> {
    return { member, signature: expectKind(await this.draw(caller), 'draw-ballot').note }
  }

  sign(caller: Caller, notes: readonly TicketAck[], absentMember?: number): Promise<ResponseBody> {
    const absent = absentMember === undefined ? {} : { absentMember }
    return caller.ask({ kind: 'sign-ticket', ...this.#drawOf(), notes, ...absent })
  }

  /**
   * Obtains a ticket.
   * @param callers Callers at the members that acknowledge and sign it, by member index.
   */
  async ticket(callers: ReadonlyMap<number, Caller>): Promise<PollTicket> {
    const answers: Uint8Array[] = []
    const notes: TicketAck[] = []
    for (const [member, caller] of callers) notes.push(await this.note(member, caller))
    for (const caller of callers.values()) {
      answers.push(expectKind(await this.sign(caller, notes), 'sign-ticket').signed)
    }
    return {
      key: this.key.publicKey,
      day: this.#day,
      signers: [...callers.keys()],
      signature: combineAndUnblindSignatures(answers, this.#blinded),
    }
  }

  vote(ticket: PollTicket, choice: number): Ballot {
    return signBallot(this.#file, ticket, choice, this.key)
  }
}
