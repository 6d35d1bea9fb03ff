/** Shows an error message, which screen readers announce at once. It renders nothing if there is no error. */
export function Problem({ text }: { readonly text: string | undefined }) {
  return text === undefined ? null : <p role="alert">{text}</p>
}
