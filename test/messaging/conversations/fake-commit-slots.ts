/** The commit slots of the fake nodes of `post-office.ts`. */
import { ClientError } from '../../../client/core/errors.js'
import { isRefusedFor } from '../../../client/core/requests/failures.js'
import type {
  OutgoingEnvelope,
  RecipientInfo,
  SlotContent,
} from '../../../client/messaging/mail/mail.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { CommitOrder } from '../../../proto/requests/messages.js'
import { type OfficeSettings, retentionMs } from './office-settings.js'

interface Office extends OfficeSettings {
  readonly nowMs: number
  slotReads: number
  registered(name: string): RecipientInfo
}

/** The envelopes of the nodes, to which the slots refer by key. */
interface Letters {
  keyOf(letter: OutgoingEnvelope): string
  find(
    key: string,
  ): { letter: OutgoingEnvelope; storedAtMs: number; waitingFor: Set<string> } | undefined
  isKnown(key: string): boolean
  store(letter: OutgoingEnvelope): void
}

export class FakeCommitSlots {
  readonly #places = new Map<string, string>()

  constructor(
    private readonly office: Office,
    private readonly letters: Letters,
  ) {}

  /** Copies the slots, and returns a function that puts the copy back. */
  backUp(): () => void {
    const copy = new Set(this.#places.keys())
    return () => {
      for (const place of this.#places.keys()) if (!copy.has(place)) this.#places.delete(place)
    }
  }

  /**
   * Claims a commit slot. Each node remembers the slots that it has assigned, even when it is no longer a home node of
   * the name.
   */
  claim(letter: OutgoingEnvelope, { group, epoch }: CommitOrder, node: Uint8Array) {
    this.#expectAnswer(letter.recipient, node)
    const place = `${bytesToHex(node)}/${bytesToHex(group)}/${epoch}`
    const winner = this.#winnerOf(place)
    const key = this.letters.keyOf(letter)
    if (winner === undefined || this.office.areMovesForgotten)
      this.#expectHome(letter.recipient, node)
    if (winner !== undefined && this.letters.keyOf(winner) !== key) {
      const { messageId, envelope } = winner
      return { outcome: 'conflict', messageId, envelope } as const
    }
    this.#places.set(place, key)
    this.letters.store(letter)
    return { outcome: 'stored' } as const
  }

  read(creator: string, { group, epoch }: CommitOrder, node: Uint8Array): SlotContent {
    this.#expectAnswer(creator, node)
    if (!this.office.servesCommitLog || this.office.areMovesForgotten) return 'unsupported'
    this.office.slotReads++
    try {
      const winner = this.#winnerOf(`${bytesToHex(node)}/${bytesToHex(group)}/${epoch}`)
      if (winner)
        return {
          envelope: winner.envelope,
          takenAtMs: this.letters.find(this.letters.keyOf(winner))?.storedAtMs,
        }
      this.#expectHome(creator, node)
      return 'free'
    } catch (error) {
      if (isRefusedFor(error, 'superseded')) return 'evicted'
      throw error
    }
  }

  /**
   * Returns the envelope that won a commit slot, as long as the slot is remembered.
   * @throws ClientError `refused` if the slot is taken but its envelope is gone.
   */
  #winnerOf(place: string): OutgoingEnvelope | undefined {
    const key = this.#places.get(place)
    const stored = key === undefined ? undefined : this.letters.find(key)
    if (key === undefined || stored === undefined) return undefined
    const ageMs = this.office.nowMs - stored.storedAtMs
    const isTaken = stored.waitingFor.size === 0
    if (
      ageMs <=
      (isTaken || this.office.keepsUnfetchedCommits ? this.office.placesKnownMs : retentionMs)
    )
      return stored.letter
    if (!this.letters.isKnown(key) && ageMs > this.office.placesKnownMs) return undefined
    const sentence = 'Another change of this group came first, and is no longer available.'
    const refusal = { code: 'superseded', sentence, retry: false, retryAfterMs: 0 } as const
    throw new ClientError('refused', sentence, { refusal })
  }

  #expectHome(name: string, node: Uint8Array): void {
    if (this.office.registered(name).homeNodes.some((one) => equalBytes(one, node))) return
    const sentence = 'Only a home node of the name accepts ordered messages.'
    const refusal = { code: 'not-home', sentence, retry: false, retryAfterMs: 0 } as const
    throw new ClientError('refused', sentence, { refusal })
  }

  #expectAnswer(name: string, node: Uint8Array): void {
    if (this.office.silent.has(name) || this.office.silentNodes.has(bytesToHex(node)))
      throw new ClientError('timeout', 'No answer came.', { node: 'silent' })
  }
}
