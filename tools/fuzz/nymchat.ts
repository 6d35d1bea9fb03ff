/**
 * Sends seeded random frames to a node's nymCHAT server while two users register, log in, look each other up and
 * exchange messages. The users must notice nothing, except for messages that strangers have validly sent to them.
 */
import { nodeSignatures } from '../../node/keys/signatures.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  clientFrames,
  parseNonce,
  parseServerReply,
  type ReceivedReply,
} from '../../proto/nymchat/frames.js'
import { parseJsonObject } from '../../proto/nymchat/json.js'
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import { isSignedText } from '../../proto/nymchat/signature.js'
import { createRandomStream } from '../simulator/random-streams.js'
import { NymchatClient, newNymchatSigner, newNymchatTag } from './nymchat-client.js'
import { FuzzFrames, type FuzzSender } from './nymchat-frames.js'
import { type NymchatWorld, openNymchatWorld, type SentFrame } from './nymchat-world.js'

export interface FuzzOptions {
  readonly seed: number
  readonly frames: number
  readonly onProgress?: (frames: number) => void
}

export interface FuzzSummary {
  readonly frames: number
  /** The number of times that the two users ran all their operations successfully. */
  readonly checks: number
  /** The number of messages that the fuzzed frames caused to be pushed, to any recipient. */
  readonly delivered: number
  /** For each kind of frame, how often each answer occurred. The key '' stands for no answer. */
  readonly outcomes: ReadonlyMap<string, ReadonlyMap<string, number>>
}

/** The number of frames between two checks that the users are unaffected. */
const framesBetweenChecks = 100
const overheardMax = 20

/**
 * Runs the fuzzer.
 * @throws Error that says what went wrong, and at which frame
 */
export async function fuzzNymchat(options: FuzzOptions): Promise<FuzzSummary> {
  // With `confirmMs: 0`, any later frame from a client confirms the messages pushed to it, which keeps the mailboxes
  // small.
  const world = await openNymchatWorld({ settings: { confirmMs: 0 } })
  try {
    return await sendRandomFramesAndCheck(world, options)
  } finally {
    await world.close()
  }
}

async function sendRandomFramesAndCheck(
  world: NymchatWorld,
  { seed, frames, onProgress }: FuzzOptions,
) {
  const chance = createRandomStream(seed, 'nymchat frames')
  const overheard: string[] = []
  const users = new HonestUsers(world, overheard)
  await users.registerBothUsers()
  const { senders, owners, signers } = await createFuzzSenders(world)
  const fuzzed = new FuzzFrames({
    chance,
    signers,
    owners,
    names: ['alice', 'bob', 'carol', 'dave', 'Alice', 'nobody', 'a', 'x-y', 'a.b'],
    overheard: () => overheard,
  })
  const outcomes = new Map<string, Map<string, number>>()
  let checks = 0
  let delivered = 0
  for (let i = 1; i <= frames; i++) {
    const sender = chance.pick(senders)
    const { kind, bytes } = fuzzed.next(sender)
    const what = `frame ${i} of seed ${seed} (${kind}): ${truncatedHex(bytes)}`
    const replies = parseAndVerifyReplies(await world.handleFrame(bytes, sender.tag), what, world)
    const [answer, ...more] = replies.filter(({ reply }) => !isIncomingMessage(reply))
    if (more.length > 0) throw new Error(`More than one answer: ${what}`)
    if (answer !== undefined && answer.senderTag !== sender.tag) {
      throw new Error(`Somebody else was answered: ${what}`)
    }
    const messages = replies.filter(({ reply }) => isIncomingMessage(reply))
    for (const one of messages) users.assertPushIsLegitimate(one, senders, what)
    delivered += messages.length
    if (answer !== undefined) trackChallenge(sender, answer.reply)
    countOutcome(outcomes, kind, answer?.reply.content)
    if (i % framesBetweenChecks > 0 && i < frames) continue
    await users.assertOperationsStillWork(i)
    checks += 1
    onProgress?.(i)
  }
  return { frames, checks, delivered, outcomes }
}

/** Creates twenty senders who share five keys, and registers names for three of the keys. */
async function createFuzzSenders(world: NymchatWorld) {
  const signers = Array.from({ length: 5 }, newNymchatSigner)
  const senders = Array.from({ length: 4 }, () => signers)
    .flat()
    .map((signer): FuzzSender => ({ tag: newNymchatTag(), signer, challenge: undefined }))
  const names = ['mallory', 'trudy', 'eve']
  const owners = senders
    .slice(0, names.length)
    .map(({ tag, signer }, i) => new NymchatClient(world, names[i] ?? '', { signer, tag }))
  for (const owner of owners) assertEqual(await owner.register(), 'success', owner.name)
  return { senders, owners, signers }
}

function trackChallenge(sender: FuzzSender, { action, context, content }: ReceivedReply): void {
  if (action === 'challenge') sender.challenge = { context, nonce: parseNonce(content) }
  if (action === 'challengeResponse') sender.challenge = undefined
}

interface ParsedReply {
  readonly senderTag: string
  readonly reply: ReceivedReply
}

/** Parses the frames that the server sent, and checks that it has signed each and reported no fault. */
function parseAndVerifyReplies(
  sent: readonly SentFrame[],
  what: string,
  world: NymchatWorld,
): ParsedReply[] {
  if (world.faults.length > 0) throw new Error(`A fault: ${String(world.faults[0])}; ${what}`)
  return sent.map(({ senderTag, text }) => {
    const reply = parseServerReply(text)
    const { content, signature } = reply
    if (!isSignedText(nodeSignatures, world.replyKey.publicKey, content, signature)) {
      throw new Error(`A wrong signature: ${what}`)
    }
    return { senderTag, reply }
  })
}

function isIncomingMessage({ action }: ReceivedReply): boolean {
  return action === 'incomingMessage'
}

function truncatedHex(bytes: Uint8Array): string {
  return bytes.length <= 200 ? bytesToHex(bytes) : `${bytesToHex(bytes.subarray(0, 200))}..`
}

function countOutcome(
  outcomes: Map<string, Map<string, number>>,
  kind: string,
  content: string | undefined,
): void {
  const outcome = content?.startsWith('{') ? '{..}' : (content ?? '')
  const ofKind = outcomes.get(kind) ?? new Map<string, number>()
  ofKind.set(outcome, (ofKind.get(outcome) ?? 0) + 1)
  outcomes.set(kind, ofKind)
}

/** Two ordinary users who must be unaffected by the fuzzing. At each check, one more user registers. */
class HonestUsers {
  readonly #world: NymchatWorld
  readonly #overheard: string[]
  readonly #alice: NymchatClient
  readonly #bob: NymchatClient

  constructor(world: NymchatWorld, overheard: string[]) {
    this.#world = world
    this.#overheard = overheard
    this.#alice = new NymchatClient(world, 'alice')
    this.#bob = new NymchatClient(world, 'bob')
  }

  async registerBothUsers(): Promise<void> {
    for (const user of [this.#alice, this.#bob]) {
      assertEqual(await user.register(), 'success', `${user.name} registers`)
    }
  }

  /**
   * Checks a pushed message. Strangers may write to each other and to the two users, but only under their own names,
   * and no other tag may receive anything.
   * @throws Error otherwise
   */
  assertPushIsLegitimate(
    { senderTag, reply }: ParsedReply,
    strangers: readonly FuzzSender[],
    what: string,
  ): void {
    const mayHear = [...strangers, this.#alice, this.#bob].some(({ tag }) => tag === senderTag)
    if (!mayHear) throw new Error(`Somebody else heard of it: ${what}`)
    const sender = parseJsonObject(reply.content).get('sender')
    if (sender === this.#alice.name || sender === this.#bob.name) {
      throw new Error(`A message of ${sender}, who has not sent it: ${what}`)
    }
  }

  /**
   * Runs the users' operations once.
   * @throws Error if any result differs from what it would be without the fuzzing
   */
  async assertOperationsStillWork(round: number): Promise<void> {
    const [alice, bob] = [this.#alice, this.#bob]
    const text = `round ${round}`
    const frame = alice.sending('bob', text)
    const forwarded = `{"sender": "alice", "body": "${text}"}`
    const replies = (await alice.sendFrameAndCollectOutput(frame)).map(({ senderTag }) => senderTag)
    assertEqual(replies.join(), [bob.tag, alice.tag].join(), `${text}: bob hears alice`)
    this.#overheard.push(frame)
    if (this.#overheard.length > overheardMax) this.#overheard.shift()
    // Bob returns under a new tag. The last message pushed to him may not have arrived, so the server must send it
    // again.
    bob.tag = newNymchatTag()
    const waited = await bob.login()
    assertEqual(waited[0], 'success', `${text}: bob logs in`)
    assertEqual(waited.at(-1), forwarded, `${text}: bob gets his message again`)
    const found = `{"username": "alice", "publicKey": ${JSON.stringify(pemOfKey(alice.signer.publicKey))}}`
    assertEqual(await bob.ask(clientFrames.query('alice')), found, `${text}: bob looks alice up`)
    const newcomer = new NymchatClient(this.#world, `user-${round}`)
    assertEqual(await newcomer.register(), 'success', `${text}: somebody registers`)
  }
}

function assertEqual(got: string | undefined, expected: string, what: string): void {
  if (got !== expected) throw new Error(`${what}: ${expected} was expected, and came ${got}`)
}

/** Formats a summary for people: each kind of frame with its outcomes, most frequent first. */
export function formatFuzzSummary({ frames, checks, delivered, outcomes }: FuzzSummary): string[] {
  const lines = [
    `${frames} frames, ${delivered} messages delivered, ${checks} checks passed that other users noticed nothing`,
  ]
  for (const [kind, ofKind] of outcomes) {
    lines.push(kind)
    for (const [outcome, times] of [...ofKind].sort((a, b) => b[1] - a[1])) {
      lines.push(`${String(times).padStart(8)}  ${outcome === '' ? '(no answer)' : outcome}`)
    }
  }
  return lines
}
