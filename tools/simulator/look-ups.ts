/**
 * Simulates clients that look up a name with `--assurance quorum`. They ask q different members of the newest manifest,
 * all settled in that epoch. The answers must show everything that any client has seen before. See
 * docs/protocol/names.md, "Asking a quorum".
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { Chance } from './chance.js'
import { describeKnown } from './describe.js'
import type { MemberNode } from './stage.js'
import { type Stage, streamOf } from './stage.js'

const mixnetMeanMs = 80
/**
 * The number of manifests that a client tries. It starts again when a member reports a newer epoch, and gives up after
 * this many.
 */
const manifestsTried = 3

interface LookUp {
  readonly name: string
  /** The highest sequence number of the name that any client had seen when the lookup began, or undefined if none. */
  readonly seen: number | undefined
}

/** The combined answers of those members of one epoch that have settled in it. */
interface Gathered {
  answers: number
  sequence: number | undefined
  pending: boolean
}

export function startLookUp(stage: Stage, name: string, number: number): void {
  const chance = streamOf(stage, `look-up ${number}`)
  stage.tally.lookUp()
  ask(stage, chance, { name, seen: stage.promises.seenSequence(name) }, manifestsTried)
}

function ask(stage: Stage, chance: Chance, lookUp: LookUp, tries: number): void {
  const manifest = stage.promises.census.newest
  const gathered: Gathered = { answers: 0, sequence: undefined, pending: false }
  let moved = false
  for (const { nodeKey } of chance.some(manifest.members, manifest.members.length)) {
    const node = stage.nodes.find(({ id }) => id === bytesToHex(nodeKey))
    if (node === undefined) continue
    stage.time.after(chance.around(mixnetMeanMs), () => {
      if (moved || gathered.answers >= manifest.quorum) return
      if (answer(stage, node, manifest, lookUp.name, gathered) === 'newer') {
        moved = true
        if (tries > 1) ask(stage, chance, lookUp, tries - 1)
      } else if (gathered.answers === manifest.quorum) judge(stage, lookUp, manifest, gathered)
    })
  }
}

/**
 * Adds one member's answer to `answers`.
 * @returns 'newer' if the member is in a later epoch, whose manifest the client must fetch first
 */
function answer(
  stage: Stage,
  { index, driver, liar }: MemberNode,
  { epoch }: Manifest,
  name: string,
  gathered: Gathered,
): 'newer' | undefined {
  if (driver === undefined) return undefined
  if (liar) {
    gathered.answers += 1
    return undefined
  }
  const known = driver.look(name)
  stage.trace(() => `node ${index} answers a look-up of ${name}: ${describeKnown(known)}`)
  if (driver.status.epoch > epoch) return 'newer'
  if (known.kind === 'certificate') {
    const { sequence } = known.certificate.registration
    gathered.sequence = Math.max(sequence, gathered.sequence ?? 0)
  }
  const counts =
    known.kind === 'pending' ||
    (known.kind === 'absent' && known.epoch === epoch) ||
    (known.kind === 'certificate' && known.settled && driver.status.epoch === epoch)
  if (counts) gathered.answers += 1
  if (known.kind === 'pending') gathered.pending = true
  return undefined
}

function judge(
  stage: Stage,
  { name, seen }: LookUp,
  { epoch }: Manifest,
  { sequence, pending }: Gathered,
): void {
  if (seen === undefined || pending || (sequence !== undefined && sequence >= seen)) return
  stage.promises.broken(
    'lookup',
    `q members of epoch ${epoch} say that ${name} ` +
      `${sequence === undefined ? 'is not registered' : `stands at sequence ${sequence}`}; ` +
      `a client had seen sequence ${seen} before.`,
  )
}
