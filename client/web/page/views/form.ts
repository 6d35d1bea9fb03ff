/** The text values of a form, by field name. */
export type FormValues = Readonly<Record<string, string | undefined>>

/** Returns an `onSubmit` handler that prevents navigation and passes the form's values to `work`. */
export function createSubmitHandler(
  work: (values: FormValues) => unknown,
): (event: SubmitEvent) => void {
  return (event) => {
    event.preventDefault()
    const form = event.currentTarget as HTMLFormElement
    const entries = [...new FormData(form)].filter(([, value]) => typeof value === 'string')
    void work(Object.fromEntries(entries) as FormValues)
  }
}
