/** Shows an error message, which screen readers announce at once. It renders nothing if there is no error. */
export function ErrorAlert({ text }: { readonly text: string | undefined }) {
  return text === undefined ? null : <p role="alert">{text}</p>
}
