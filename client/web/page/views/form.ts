/** The text values of a form, by field name. */
type Typed = Readonly<Record<string, string | undefined>>

/** Returns an `onSubmit` handler that prevents navigation and passes the form's values to `work`. */
export function submitted(work: (typed: Typed) => unknown): (event: SubmitEvent) => void {
  return (event) => {
    event.preventDefault()
    const form = event.currentTarget as HTMLFormElement
    const entries = [...new FormData(form)].filter(([, value]) => typeof value === 'string')
    void work(Object.fromEntries(entries) as Typed)
  }
}
