/** Inserts faults into the text of a module. Each is behind a test of `activeFault`, so one copy serves for all. */

export type Patch<Fault extends string = string> = {
  /** The faults that switch the patch on. */
  readonly faults: readonly Fault[]
} & (
  | { readonly expression: string; readonly becomes: string }
  | { readonly before: string; readonly insert: string }
)

/**
 * Applies patches in order. A patch keeps the text that it looks for, so several can share a place.
 * @throws Error unless that text occurs exactly once in the original
 */
export function applyPatches(original: string, patches: readonly Patch[]): string {
  const edits = patches.flatMap((patch) => {
    const text = 'before' in patch ? patch.before : patch.expression
    const count = original.split(text).length - 1
    if (count !== 1)
      throw new Error(`The patch for ${patch.faults[0]} finds "${text}" ${count} times, not once.`)
    const at = original.indexOf(text)
    const isActive = patch.faults.map((fault) => `activeFault === '${fault}'`).join(' || ')
    if ('before' in patch) return [{ at, added: `if (${isActive}) { ${patch.insert} }` }]
    return [
      { at, added: `(${isActive} ? (${patch.becomes}) : ` },
      { at: at + text.length, added: ')' },
    ]
  })
  return edits
    .sort((a, b) => a.at - b.at)
    .reduceRight((code, { at, added }) => code.slice(0, at) + added + code.slice(at), original)
}
