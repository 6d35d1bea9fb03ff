/**
 * Plans who sends which message to whom. The plan is derived from a seed, so the messages that each user must receive
 * are known. All functions are pure.
 */
import { createHash } from 'node:crypto'

export interface PlanOptions {
  readonly users: number
  readonly messages: number
  readonly seed: string
  readonly nodes: number
  /** Whether some messages have a picture attached. Default: false. */
  readonly hasPictures?: boolean
}

export interface PlannedMessage {
  /** The recipient's name for a direct message, or the group's title. */
  readonly to: string
  readonly kind: 'pair' | 'group'
  /** The message body, which is unique within the run. */
  readonly text: string
  readonly hasPicture?: boolean
}

export interface PlannedUser {
  readonly name: string
  /** The indexes of the user's home nodes, in order of preference. */
  readonly homes: readonly number[]
  readonly texts: readonly PlannedMessage[]
}

export interface PlannedGroup {
  readonly title: string
  /** The members' names. The first creates the group. */
  readonly members: readonly string[]
}

export interface SoakPlan {
  readonly users: readonly PlannedUser[]
  readonly groups: readonly PlannedGroup[]
}

const groupSize = 4
/** One message in this many goes to a group. */
const messagesPerGroupMessage = 5
/** One message in this many is long enough to need several mixnet packets. */
const messagesPerLongMessage = 20
const longCharacters = 3_000
/** One message in this many has a picture, if pictures are enabled. */
const messagesPerPicture = 20
/** The number of contacts to which each user writes directly. */
const contactsPerUser = 4

export function generateUserNames(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `user-${i + 1}`)
}

export function makePlan({
  users: count,
  messages,
  seed,
  nodes,
  hasPictures = false,
}: PlanOptions): SoakPlan {
  const randomInt = createSeededRandomInt(seed)
  // Pictures use a separate random stream, so that the messages are the same with and without them.
  const randomPictureInt = createSeededRandomInt(`${seed} pictures`)
  const names = generateUserNames(count)
  const groups = makeGroups(names)
  const texts = new Map<string, PlannedMessage[]>(names.map((name) => [name, []]))
  for (let number = 0; number < messages; number++) {
    const at = number % count
    const name = names[at] ?? ''
    const own = groups.filter(({ members }) => members.includes(name))
    const group = own[randomInt(Math.max(1, own.length))]
    const hasPicture = hasPictures && randomPictureInt(messagesPerPicture) === 0
    const content = {
      text: generateMessageText(name, number, randomInt),
      ...(hasPicture && { hasPicture }),
    }
    if (group !== undefined && randomInt(messagesPerGroupMessage) === 0) {
      texts.get(name)?.push({ to: group.title, kind: 'group', ...content })
    } else {
      texts
        .get(name)
        ?.push({ to: pickNeighbourAsRecipient(names, at, randomInt), kind: 'pair', ...content })
    }
  }
  return {
    groups,
    users: names.map((name, i) => ({
      name,
      // Every second user has a second home node as a fallback.
      homes: i % 2 === 0 ? [i % nodes] : [i % nodes, (i + 1) % nodes],
      texts: texts.get(name) ?? [],
    })),
  }
}

/**
 * Picks a recipient among the user's neighbours on a ring of all names. It picks from both sides, so that conversations
 * go in both directions.
 */
function pickNeighbourAsRecipient(
  names: readonly string[],
  at: number,
  randomInt: (below: number) => number,
): string {
  const reach = Math.min(Math.ceil(contactsPerUser / 2), Math.floor((names.length - 1) / 2) || 1)
  const distance = 1 + randomInt(reach)
  const step = randomInt(2) === 0 ? distance : names.length - distance
  return names[(at + step) % names.length] ?? ''
}

function makeGroups(names: readonly string[]): PlannedGroup[] {
  const groups: PlannedGroup[] = []
  for (let i = 0; i + 2 < names.length; i += groupSize) {
    const members = names.slice(i, i + groupSize)
    if (members.length > 2) groups.push({ title: `group-${groups.length + 1}`, members })
  }
  return groups
}

function generateMessageText(
  name: string,
  number: number,
  randomInt: (below: number) => number,
): string {
  const text = `${number} by ${name}: ${'la '.repeat(1 + randomInt(30))}`.trim()
  return randomInt(messagesPerLongMessage) === 0 ? text.padEnd(longCharacters, ' la') : text
}

/**
 * Returns the message bodies that a user must have received in the end: direct messages, and those of other members in
 * the user's groups.
 */
export function expectedTextsFor(plan: SoakPlan, name: string): ReadonlySet<string> {
  const titles = new Set(
    plan.groups.filter(({ members }) => members.includes(name)).map(({ title }) => title),
  )
  const due = new Set<string>()
  for (const sender of plan.users) {
    if (sender.name === name) continue
    for (const { to, kind, text } of sender.texts) {
      if (kind === 'pair' ? to === name : titles.has(to)) due.add(text)
    }
  }
  return due
}

/**
 * Creates a deterministic random generator from SHA-256 in counter mode.
 * @returns a function that gives an integer from 0 to below its bound
 */
export function createSeededRandomInt(seed: string): (below: number) => number {
  let count = 0
  return (below) => {
    const hash = createHash('sha256').update(`${seed} ${count++}`).digest()
    return Math.floor((hash.readUInt32BE(0) / 2 ** 32) * below)
  }
}
