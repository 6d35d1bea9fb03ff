/** Creates a promise, `raised`, that resolves with the first fault passed to `raise`. */
export function createFaultSignal() {
  let raise: (fault: unknown) => void = () => undefined
  const raised = new Promise<unknown>((resolve) => {
    raise = resolve
  })
  return { raise: (fault: unknown) => raise(fault), raised }
}
