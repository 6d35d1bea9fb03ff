/** The fault that is switched on. Only the patched copy of `cluster/` reads it (see `import-patched.ts`). */
export let activeFault: string | undefined

/** Switches one fault on, or none, until the next call. Each world calls this first. */
export function activateFault(fault: string | undefined): void {
  activeFault = fault
}

/** Runs synchronous work with the fault switched off. */
export function withoutFault(work: () => void): void {
  const fault = activeFault
  activeFault = undefined
  try {
    work()
  } finally {
    activeFault = fault
  }
}
