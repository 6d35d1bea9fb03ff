/** The fault that is switched on. Only the patched copy of `cluster/` reads it (see `import-patched.ts`). */
export let activeFault: string | undefined

/** Switches one fault on, or none, until the next call. Each world calls this first. */
export function activateFault(fault: string | undefined): void {
  activeFault = fault
}
