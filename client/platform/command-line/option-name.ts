/** `--passphraseFile=x`, which yargs takes too, is `passphrase-file`. */
export function optionName(typed: string): string {
  const [name = ''] = typed.replace(/^--?/, '').split('=', 1)
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
}
