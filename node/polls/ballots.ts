/**
 * Stores the ballots that this member holds, and signs receipts and the final list for them. See
 * docs/protocol/polls.md, "Ballots" and "Counting".
 */

import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import { formatDayAsIsoDate } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import {
  type Ballot,
  ballotId,
  ballotListSigningBytes,
  decodeBallot,
  encodeBallot,
  receiptSigningBytes,
} from '../../proto/polls/ballot.js'
import { type CheckSigners, isValidBallot } from '../../proto/polls/poll-checks.js'
import { type PollFile, pollEndMs } from '../../proto/polls/poll-file.js'
import type { BallotPage, CastBallotBody, ReadBallotsBody } from '../../proto/requests/polls.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'
import type { LazyDatabase } from '../store/lazy-database.js'
import { type KnownPolls, noBallotError, pollOverError } from './known-polls.js'
import { ballotsPerKeyMax } from './limits.js'

export interface BallotsDeps {
  readonly tables: LazyDatabase
  readonly polls: KnownPolls
  readonly nodeKey: Signer
  readonly signatures: SignatureVerifier
  readonly checkSigners: () => CheckSigners
  readonly quorumOf: (epoch: number) => number
}

export class BallotStore {
  readonly #deps: BallotsDeps

  constructor(deps: BallotsDeps) {
    this.#deps = deps
  }

  /**
   * Accepts a ballot from any sender, and stores it durably.
   * @returns This member's signed receipt.
   * @throws RefusedError `no-ballot`, `poll-over`, `bad-signature`
   */
  cast({ fileHash, ballot }: CastBallotBody, nowMs: number): Uint8Array {
    const { tables, polls, nodeKey } = this.#deps
    const { file, held } = polls.requireFile(fileHash)
    const { head } = file
    const id = ballotId(ballot)
    const isStored =
      tables.queryCount(
        'SELECT count(*) AS count FROM ballots WHERE poll = ? AND id = ?',
        head.id,
        id,
      ) > 0
    if (!isStored) {
      if (held !== undefined || nowMs >= pollEndMs(head)) {
        throw pollOverError(head)
      }
      this.#assertValidBallot(file, ballot)
      tables.runAndCountChanges(
        'INSERT INTO ballots VALUES (?, ?, ?, ?)',
        head.id,
        id,
        ballot.ticket.key,
        encodeBallot(ballot),
      )
    }
    return nodeKey.sign(receiptSigningBytes(file, id))
  }

  /**
   * Checks that a new ballot is valid for the poll.
   * @throws RefusedError `no-ballot`, `bad-signature`
   */
  #assertValidBallot(file: PollFile, ballot: Ballot): void {
    const { tables, signatures, checkSigners, quorumOf } = this.#deps
    if (file.head.kind === 'pass') {
      throw noBallotError('This is a pass, not a vote. Show it to the service that it is for.')
    }
    const others = tables.queryCount(
      'SELECT count(*) AS count FROM ballots WHERE poll = ? AND ticket_key = ?',
      file.head.id,
      ballot.ticket.key,
    )
    if (others >= ballotsPerKeyMax) {
      throw noBallotError('This ballot was used for several choices and does not count.')
    }
    const quorum = quorumOf(file.head.epoch)
    if (isValidBallot(file, ballot, quorum, signatures, checkSigners())) return
    throw new RefusedError('bad-signature', 'This ballot is not signed by the members.')
  }

  /**
   * Returns a page of a finished poll's ballots, with this member's signature over the ids of all of them.
   * @throws RefusedError `no-ballot` before the poll has ended
   */
  page({ fileHash, after, count, isIdsOnly }: ReadBallotsBody, nowMs: number): BallotPage {
    const { tables, polls } = this.#deps
    const { file, held } = polls.requireFile(fileHash)
    const { head } = file
    if (head.kind === 'pass')
      throw noBallotError('Passes are not counted: there are no votes here.')
    if (held === undefined && nowMs < pollEndMs(head)) {
      throw noBallotError(
        `People can vote until the end of ${formatDayAsIsoDate(head.lastDay)} (UTC). The votes can be counted after that.`,
      )
    }
    const signature = held ?? this.#signBallotList(file)
    const rows = tables.all<{ id: Uint8Array; ballot: Uint8Array | null }>(
      `SELECT id, ${isIdsOnly ? 'NULL' : 'ballot'} AS ballot FROM ballots
         WHERE poll = ? AND id > ? ORDER BY id LIMIT ?`,
      head.id,
      after ?? new Uint8Array(),
      count,
    )
    return {
      ids: rows.map(({ id }) => asPlainUint8Array(id)),
      ballots: rows.flatMap(({ ballot }) => {
        return ballot === null ? [] : [decodeBallot(ballot)]
      }),
      total: tables.queryCount('SELECT count(*) AS count FROM ballots WHERE poll = ?', head.id),
      signature,
    }
  }

  /**
   * Signs the list of all ballots, and stores the signature. No ballot is accepted afterwards, even if the clock is set
   * back.
   */
  #signBallotList(file: PollFile): Uint8Array {
    const { tables, nodeKey } = this.#deps
    const { id } = file.head
    const rows = tables.all<{ id: Uint8Array }>(
      'SELECT id FROM ballots WHERE poll = ? ORDER BY id',
      id,
    )
    const ids = rows.map((row) => row.id)
    const signature = nodeKey.sign(ballotListSigningBytes(file, ids))
    tables.runAndCountChanges('UPDATE polls SET held = ? WHERE id = ?', signature, id)
    return signature
  }
}
