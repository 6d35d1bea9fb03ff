/** Keeps the polls that were opened in this home, and converts their stored rows to the public `Poll` form. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { formatPollLink } from '../../../proto/invites/poll-link.js'
import type { ManifestChain } from '../../../proto/members/manifest.js'
import { decodePollFile, type PollFile, pollEndMs } from '../../../proto/polls/poll-file.js'
import { ClientError } from '../../core/errors.js'
import type { RowChange } from '../../messaging/store/message-store.js'
import type { PollRow } from '../../messaging/store/rows/poll-rows.js'
import { pollsKeptMax } from '../limits.js'
import { ownBallotStateWithWarning, type PollState } from './own-ballot.js'
import type { PollRows } from './poll-rows.js'
import type { Poll, PollEvent } from './polls.js'

export interface OpenedPollsDeps {
  readonly rows: PollRows
  readonly federationId: Uint8Array
  /** Returns the manifests that are currently known. */
  readonly chain: () => ManifestChain | readonly []
  /** Returns the current time according to the nodes' clocks. */
  readonly timeMs: () => number
  readonly tell: (event: PollEvent) => void
}

interface OpenedPoll {
  readonly row: PollRow
  readonly file: PollFile
  /** The JSON of the poll as it was last emitted, to detect changes. */
  readonly shown: string
}

export class OpenedPolls {
  readonly #deps: OpenedPollsDeps
  /** The polls, by the hash of their file in hex. */
  readonly #polls = new Map<string, OpenedPoll>()

  static async load(deps: OpenedPollsDeps): Promise<OpenedPolls> {
    const polls = new OpenedPolls(deps)
    for (const row of await deps.rows.polls()) polls.#cachePoll(row, decodePollFile(row.file))
    return polls
  }

  private constructor(deps: OpenedPollsDeps) {
    this.#deps = deps
  }

  get keys(): readonly string[] {
    return [...this.#polls.keys()]
  }

  has(key: string): boolean {
    return this.#polls.has(key)
  }

  /**
   * Returns the stored row, the file and the manifest of a poll.
   * @throws RangeError if the poll was not opened
   */
  requirePollState(key: string): PollState {
    const opened = this.#polls.get(key)
    const manifest = this.#deps.chain()[opened?.file.head.epoch ?? 0]?.manifest
    if (opened === undefined || manifest === undefined)
      throw new RangeError('This poll is not open on this device.')
    return { row: opened.row, file: opened.file, manifest }
  }

  /** Returns all polls, newest first. */
  list(): readonly Poll[] {
    return [...this.#polls.values()]
      .sort((a, b) => b.row.openedAtMs - a.row.openedAtMs)
      .map(({ row }) => this.pollForDisplay(row.key))
  }

  pollForDisplay(key: string): Poll {
    const facts = this.requirePollState(key)
    const { row, file } = facts
    const { question, choices, organiser, ageDays } = file.head
    const nowMs = this.#deps.timeMs()
    return {
      link: formatPollLink(this.#deps.federationId, file.hash),
      question,
      choices,
      organiser,
      endsAtMs: row.endsAtMs,
      isOver: nowMs >= row.endsAtMs,
      ageDays,
      own: ownBallotStateWithWarning(facts, nowMs),
    }
  }

  /**
   * Stores a newly opened poll.
   * @param more Further changes to commit in the same transaction.
   * @throws ClientError `refused` if there are too many polls
   */
  async add(file: PollFile, more: readonly RowChange[] = []): Promise<void> {
    const evictable = this.#selectPollKeysToEvict()
    const row: PollRow = {
      key: bytesToHex(file.hash),
      file: file.bytes,
      openedAtMs: this.#deps.timeMs(),
      endsAtMs: pollEndMs(file.head),
    }
    const removals = evictable.map((key) => ({ table: 'polls', remove: key }) as const)
    await this.#deps.rows.commit([...more, ...removals, { table: 'polls', put: row }])
    for (const key of evictable) this.#polls.delete(key)
    this.#cachePoll(row, file)
  }

  /** Updates the row of a poll. The change is durable when the promise resolves. */
  async updateRow(key: string, change: Partial<PollRow>): Promise<void> {
    await this.replaceRow({ ...this.requirePollState(key).row, ...change })
  }

  async replaceRow(row: PollRow): Promise<void> {
    await this.#deps.rows.commit([{ table: 'polls', put: row }])
    const opened = this.#polls.get(row.key)
    if (opened !== undefined) this.#polls.set(row.key, { ...opened, row })
    this.emitIfChanged(row.key)
  }

  /**
   * Emits `poll-changed` if the poll differs from when it was last emitted, even if only through the passing of time.
   */
  emitIfChanged(key: string): void {
    const opened = this.#polls.get(key)
    const poll = this.pollForDisplay(key)
    const shown = JSON.stringify(poll)
    if (opened === undefined || shown === opened.shown) return
    this.#polls.set(key, { ...opened, shown })
    this.#deps.tell({ kind: 'poll-changed', poll })
  }

  #cachePoll(row: PollRow, file: PollFile): void {
    this.#polls.set(row.key, { row, file, shown: '' })
    this.#polls.set(row.key, { row, file, shown: JSON.stringify(this.pollForDisplay(row.key)) })
  }

  /**
   * Returns the keys of the polls to evict to make space for one more. Only polls that are over, or have neither a
   * ticket nor a vote, can be evicted.
   */
  #selectPollKeysToEvict(): readonly string[] {
    const count = this.#polls.size + 1 - pollsKeptMax
    if (count <= 0) return []
    const nowMs = this.#deps.timeMs()
    const evictable = [...this.#polls.values()]
      .map(({ row }) => row)
      .filter(({ endsAtMs, draw, vote }) => {
        return endsAtMs < nowMs || (draw === undefined && vote === undefined)
      })
      .sort((a, b) => a.endsAtMs - b.endsAtMs)
    if (evictable.length >= count) return evictable.slice(0, count).map(({ key }) => key)
    const sentence = `You are already taking part in ${pollsKeptMax} polls, which is the limit. Wait until one of them is over.`
    throw new ClientError('refused', sentence)
  }
}
