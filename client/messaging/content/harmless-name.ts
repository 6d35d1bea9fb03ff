/** Names of files, so that saving one writes where its user expects, and shows what it is. */

const lengthMax = 120
/** The end that says what it is: `.tar.gz` is short, what is longer is no such end. */
const ending = /(?:\.[\p{L}\p{N}]{1,8}){1,2}$/u
/** Windows keeps them for devices, with whatever end. */
const ofDevices = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i

/** Turns a file name from an untrusted source into one that every system accepts. An empty name stays empty. */
export function harmlessFileName(name: string): string {
  if (name === '') return ''
  const last = name.normalize('NFC').split(/[/\\]/).at(-1) ?? ''
  const plain = last
    // Hidden characters and turned letters could show another end than the file has.
    .replace(/[\p{Cf}\p{Cs}]/gu, '')
    .replace(/[\p{Cc}\p{Zl}\p{Zp}<>:"|?*]/gu, '_')
    .replace(/\s+/gu, ' ')
    .replace(/^[. ]+|[. ]+$/g, '')
  const whole = plain === '' ? 'file' : ofDevices.test(plain) ? `_${plain}` : plain
  const characters = [...whole]
  if (characters.length <= lengthMax) return whole
  const end = ending.exec(whole)?.[0] ?? ''
  return (
    characters
      .slice(0, lengthMax - [...end].length)
      .join('')
      .trimEnd() + end
  )
}
