/**
 * Manages contact tokens, by which a home node tells envelopes of contacts from those of strangers. We register our
 * token at our home nodes and attach it to our messages. A contact's token goes into the ids of our envelopes to that
 * contact.
 *
 * `word` is the wire and stored name of a token. See docs/protocol/messages.md, "Contact tokens".
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { contactTokenBytes, messageIdBytes } from '../../../proto/limits.js'
import {
  areSameTokens,
  type ContactToken,
  compareLatestFirst,
  contactMessageId,
  selectValidTokens,
} from '../../../proto/requests/contact-tokens.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { OwnContactTokens } from '../mail/mail.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { contactTokenRenewalIntervalMs, contactTokenReregisterAfterMs } from '../runtime/timings.js'
import type { ContactTokensRow } from '../store/rows/contact-rows.js'
import type { Transaction } from '../store/transactions.js'

const numberMax = 2 ** 32 - 1

/**
 * Returns the id for a new envelope. If we know the recipient's contact token, the id proves to the recipient's home
 * node that a contact sent it. Otherwise the id is random.
 */
export function createEnvelopeId(
  { transactions, random }: MessengerDeps,
  recipient: string,
  receiptKey: Uint8Array,
): Uint8Array {
  const [known] = transactions.find('contactTokens', recipient)?.words ?? []
  if (known === undefined) return random(messageIdBytes)
  return contactMessageId(known.word, recipient, sha256(receiptKey))
}

/**
 * Stores a contact token that arrived with a message. It is the sender's token for our envelopes to that name, or our
 * own token if the sender is another of our devices.
 */
export function storeContactToken(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
  token: ContactToken,
): void {
  if (name === deps.name) {
    mergeOwnTokens(deps, transaction, [token])
    return
  }
  const ownerKey = transaction.find('contacts', name)?.ownerKey
  if (ownerKey === undefined) return
  const before = transaction.find('contactTokens', name)
  const [known] = before?.words ?? []
  // A new owner of the name may number its tokens from the beginning.
  const isSameOwner = before?.ownerKey !== undefined && equalBytes(before.ownerKey, ownerKey)
  if (known && isSameOwner && compareLatestFirst(known, token) <= 0) return
  transaction.put('contactTokens', { key: name, words: [token], ownerKey, sinceMs: deps.timeMs() })
}

/**
 * Returns the store through which the mailbox registers our tokens at home nodes, and merges in the tokens that our
 * other devices have registered there.
 */
export function createOwnTokenStore(deps: MessengerDeps): OwnContactTokens {
  const { transactions, name, timeMs } = deps
  const find = () => transactions.find('contactTokens', name)
  return {
    present: () => find()?.words ?? [],
    isLeftAt(node) {
      const row = find()
      const left = row?.leftAt?.[bytesToHex(node)]
      return (
        left?.number === row?.words[0]?.number &&
        isWithinAgeOfNow(timeMs(), left?.atMs, contactTokenReregisterAfterMs)
      )
    },
    take: (node, known, { isFlooded }) =>
      transactions.step(async (transaction) => {
        mergeOwnTokens(deps, transaction, known)
        const [newest] = transaction.find('contactTokens', name)?.words ?? []
        const isOld = !isWithinAgeOfNow(
          timeMs(),
          transaction.find('contactTokens', name)?.sinceMs,
          contactTokenRenewalIntervalMs,
        )
        const isCompromised =
          isFlooded && isOld && newest !== undefined && newest.number < numberMax
        if (newest === undefined || isCompromised) {
          const word = deps.random(contactTokenBytes)
          mergeOwnTokens(deps, transaction, [{ number: (newest?.number ?? 0) + 1, word }])
        }
        return recordTokensRegistered(deps, transaction, node, known)
      }),
  }
}

function mergeOwnTokens(
  { name, timeMs }: MessengerDeps,
  transaction: Transaction,
  given: readonly ContactToken[],
): void {
  const before = transaction.find('contactTokens', name)
  const known = before?.words ?? []
  const words = selectValidTokens([...known, ...given])
  if (areSameTokens(words, known)) return
  const isNewest = areSameTokens(words.slice(0, 1), known.slice(0, 1))
  const sinceMs = isNewest ? (before?.sinceMs ?? 0) : timeMs()
  transaction.put('contactTokens', { ...before, key: name, words, sinceMs })
}

/**
 * Records that a home node has our tokens, if `known` matches them.
 * @returns Our tokens. The caller registers them at the node if it lacks any.
 */
function recordTokensRegistered(
  { name, timeMs, homes }: MessengerDeps,
  transaction: Transaction,
  node: Uint8Array,
  known: readonly ContactToken[],
): readonly ContactToken[] {
  const row = transaction.find('contactTokens', name)
  if (row === undefined || !areSameTokens(row.words, known)) return row?.words ?? []
  const key = bytesToHex(node)
  const number = known[0]?.number ?? 0
  const before = row.leftAt?.[key]
  if (
    before?.number === number &&
    isWithinAgeOfNow(timeMs(), before.atMs, contactTokenReregisterAfterMs / 2)
  )
    return row.words
  // Entries of former home nodes are dropped.
  const present = new Set(homes().map((home) => bytesToHex(home.node)))
  const kept = Object.entries(row.leftAt ?? {}).filter(([one]) => present.has(one))
  const leftAt = { ...Object.fromEntries(kept), [key]: { number, atMs: timeMs() } }
  transaction.put('contactTokens', { ...row, leftAt } satisfies ContactTokensRow)
  return row.words
}

/**
 * Whether `atMs` is less than `ageMsMax` away from now, in either direction, so that setting the clock back extends
 * nothing.
 */
function isWithinAgeOfNow(nowMs: number, atMs: number | undefined, ageMsMax: number): boolean {
  return atMs !== undefined && Math.abs(nowMs - atMs) < ageMsMax
}
