/**
 * Returns the kebab-case name of an option as typed. For example, yargs also accepts `--passphraseFile=x`, whose name
 * is `passphrase-file`.
 */
export function toKebabCaseOptionName(typed: string): string {
  const [name = ''] = typed.replace(/^--?/, '').split('=', 1)
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
}
