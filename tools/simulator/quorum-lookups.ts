/**
 * Simulates clients that look up a name with `--assurance quorum`. They ask q different members of the newest manifest,
 * all settled in that epoch. The answers must show everything that any client has seen before. See
 * docs/protocol/names.md, "Asking a quorum".
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { describeLookupResult } from './describe.js'
import type { RandomStream } from './random-streams.js'
import type { MemberNode } from './world-context.js'
import { randomStreamOf, type WorldContext } from './world-context.js'

const mixnetMeanMs = 80
/**
 * The number of manifests that a client tries. It starts again when a member reports a newer epoch, and gives up after
 * this many.
 */
const attemptsMax = 3

interface LookUp {
  readonly name: string
  /** The highest sequence number of the name that any client had seen when the lookup began, or undefined if none. */
  readonly seen: number | undefined
}

/** The combined answers of those members of one epoch that have settled in it. */
interface QuorumAnswers {
  answers: number
  sequence: number | undefined
  pending: boolean
}

export function startLookUp(world: WorldContext, name: string, number: number): void {
  const chance = randomStreamOf(world, `look-up ${number}`)
  world.tally.lookUp()
  queryQuorum(
    world,
    chance,
    { name, seen: world.promises.highestSequenceSeenByClients(name) },
    attemptsMax,
  )
}

function queryQuorum(
  world: WorldContext,
  chance: RandomStream,
  lookUp: LookUp,
  tries: number,
): void {
  const manifest = world.promises.census.newest
  const answers: QuorumAnswers = { answers: 0, sequence: undefined, pending: false }
  let hasEpochChanged = false
  for (const { nodeKey } of chance.some(manifest.members, manifest.members.length)) {
    const node = world.nodes.find(({ id }) => id === bytesToHex(nodeKey))
    if (node === undefined) continue
    world.time.after(chance.exponential(mixnetMeanMs), () => {
      if (hasEpochChanged || answers.answers >= manifest.quorum) return
      if (addMemberLookupAnswer(world, node, manifest, lookUp.name, answers) === 'newer') {
        hasEpochChanged = true
        if (tries > 1) queryQuorum(world, chance, lookUp, tries - 1)
      } else if (answers.answers === manifest.quorum) checkLookUp(world, lookUp, manifest, answers)
    })
  }
}

/**
 * Adds one member's answer to `answers`.
 * @returns 'newer' if the member is in a later epoch, whose manifest the client must fetch first
 */
function addMemberLookupAnswer(
  world: WorldContext,
  { index, driver, liar }: MemberNode,
  { epoch }: Manifest,
  name: string,
  answers: QuorumAnswers,
): 'newer' | undefined {
  if (driver === undefined) return undefined
  if (liar) {
    answers.answers += 1
    return undefined
  }
  const known = driver.lookUpName(name)
  world.trace(() => `node ${index} answers a look-up of ${name}: ${describeLookupResult(known)}`)
  if (driver.status.epoch > epoch) return 'newer'
  if (known.kind === 'certificate') {
    const { sequence } = known.certificate.registration
    answers.sequence = Math.max(sequence, answers.sequence ?? 0)
  }
  const counts =
    known.kind === 'pending' ||
    (known.kind === 'absent' && known.epoch === epoch) ||
    (known.kind === 'certificate' && known.settled && driver.status.epoch === epoch)
  if (counts) answers.answers += 1
  if (known.kind === 'pending') answers.pending = true
  return undefined
}

function checkLookUp(
  world: WorldContext,
  { name, seen }: LookUp,
  { epoch }: Manifest,
  { sequence, pending }: QuorumAnswers,
): void {
  if (seen === undefined || pending || (sequence !== undefined && sequence >= seen)) return
  world.promises.reportBrokenPromise(
    'lookup',
    `q members of epoch ${epoch} say that ${name} ` +
      `${sequence === undefined ? 'is not registered' : `stands at sequence ${sequence}`}; ` +
      `a client had seen sequence ${seen} before.`,
  )
}
