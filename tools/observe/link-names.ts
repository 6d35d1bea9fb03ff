/**
 * Links a node's observations through shared identifiers, to find which names belong together. All functions are pure.
 */

/** One action of a user, as a node observes it. */
export interface ObservedUserAction {
  /**
   * The identifiers by which the node can recognize the user again: sender tags, device keys, and ids of messages and
   * files.
   */
  readonly marks: readonly string[]
  /** The user's own name, if a login or registration reveals it. */
  readonly own?: string
  /** The other names that the user looked up or wrote to. */
  readonly asked?: readonly string[]
  /** The group id, if the action submits a commit to the group's sequencer. */
  readonly group?: string
}

/** Two names in alphabetical order, separated by a space. */
export type NamePair = `${string} ${string}`

export interface LinkedNames {
  /** The contacts that the node can identify, with both names. */
  readonly named: ReadonlySet<NamePair>
  /** Pairs of names that the same anonymous user asked for. They share a contact or are members of one group. */
  readonly nameless: ReadonlySet<NamePair>
  /** The identifiers that were seen together with more than one name. */
  readonly crowdedMarks: readonly string[]
}

export function sortedNamePair(a: string, b: string): NamePair {
  return a < b ? `${a} ${b}` : `${b} ${a}`
}

export function inferContactPairs(facts: readonly ObservedUserAction[]): LinkedNames {
  const representativeOf = clusterIdentifiersByUser(facts)
  const named = new Set<NamePair>()
  const nameless = new Set<NamePair>()
  const ownOfGroup = new Map<string, Set<string>>()
  const namesOfMark = new Map<string, Set<string>>()
  const profiles = new Map<string, { own: Set<string>; asked: Set<string>; groups: Set<string> }>()
  for (const { marks, own, asked = [], group } of facts) {
    const [first] = marks
    // Without an identifier, the fact cannot be attributed to a user.
    if (first === undefined) continue
    const person = representativeOf(first)
    const profile = profiles.get(person) ?? { own: new Set(), asked: new Set(), groups: new Set() }
    profiles.set(person, profile)
    if (own !== undefined) profile.own.add(own)
    for (const name of asked) profile.asked.add(name)
    if (group !== undefined) profile.groups.add(group)
    for (const mark of marks) {
      const names = namesOfMark.get(mark) ?? new Set()
      namesOfMark.set(mark, names)
      for (const name of [...(own === undefined ? [] : [own]), ...asked]) names.add(name)
    }
  }
  for (const { own, asked, groups } of profiles.values()) {
    for (const pair of pairsBetween(own, new Set([...own, ...asked]))) named.add(pair)
    if (own.size === 0) for (const pair of pairsBetween(asked, asked)) nameless.add(pair)
    for (const group of groups) {
      ownOfGroup.set(group, new Set([...(ownOfGroup.get(group) ?? []), ...own]))
    }
  }
  for (const names of ownOfGroup.values()) {
    for (const pair of pairsBetween(names, names)) named.add(pair)
  }
  const crowdedMarks = [...namesOfMark].flatMap(([mark, { size }]) => (size > 1 ? [mark] : []))
  return { named, nameless, crowdedMarks }
}

function pairsBetween(some: ReadonlySet<string>, others: ReadonlySet<string>): NamePair[] {
  return [...some].flatMap((a) =>
    [...others].flatMap((b) => (a === b ? [] : [sortedNamePair(a, b)])),
  )
}

/**
 * Merges identifiers that occur together (union-find). Returns a function that maps all identifiers of one user to the
 * same representative.
 */
function clusterIdentifiersByUser(facts: readonly ObservedUserAction[]): (mark: string) => string {
  const parents = new Map<string, string>()
  const find = (mark: string): string => {
    const parent = parents.get(mark)
    if (parent === undefined || parent === mark) return mark
    const root = find(parent)
    parents.set(mark, root)
    return root
  }
  for (const { marks, own } of facts) {
    // All actions that prove ownership of the same name belong to the same user.
    const all = own === undefined ? marks : [...marks, `holder of ${own}`]
    const [first] = all
    if (first !== undefined) for (const mark of all) parents.set(find(mark), find(first))
  }
  return find
}
