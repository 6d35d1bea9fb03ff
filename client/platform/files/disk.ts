/** What is the matter with a disk, in words that name the folder on it. */

const sentences: readonly (readonly [code: RegExp, sentence: (folder: string) => string])[] = [
  [
    /^(ENOSPC|EDQUOT|SQLITE_FULL)$/,
    (folder) => `The disk that ${folder} is on is full. Make room there, and try again.`,
  ],
  [
    /^(EROFS|SQLITE_READONLY.*)$/,
    (folder) => `Nothing can be written to ${folder}: its disk or its files are read-only.`,
  ],
  [
    /^(EIO|SQLITE_IOERR.*)$/,
    (folder) => `The disk that ${folder} is on fails. Copy what you need from it, and check it.`,
  ],
  [
    /^SQLITE_CANTOPEN.*$/,
    (folder) =>
      `What is in ${folder} cannot be opened. See whose it is, and whether you may use it.`,
  ],
]
const mayNot = /^(EACCES|EPERM)$/

/** Its sentence names what could not be written to: whoever has another folder in hand leaves it as it is. */
export class PlacedError extends Error {}

/** @returns undefined for what does not come from the disk */
export function diskFault(error: unknown, folder: string): string | undefined {
  for (let one = error; one instanceof Error; one = one.cause) {
    if (one instanceof PlacedError) return undefined
    const code = 'code' in one ? String(one.code) : ''
    const known = sentences.find(([pattern]) => pattern.test(code))
    if (known !== undefined) return known[1](folder)
    // Sockets and processes are forbidden, too; of those no path is told.
    if (mayNot.test(code) && 'path' in one && typeof one.path === 'string') {
      return `You may not write to ${one.path}. See whose ${folder} is, or choose another folder.`
    }
  }
  return undefined
}

/** Runs what writes to a folder. What its disk keeps from working is told with the same code, and the folder's name. */
export async function writingTo<Done>(folder: string, work: () => Promise<Done>): Promise<Done> {
  try {
    return await work()
  } catch (cause) {
    const sentence = diskFault(cause, folder)
    if (sentence === undefined) throw cause
    const code = cause instanceof Error && 'code' in cause ? cause.code : 'disk'
    throw Object.assign(new PlacedError(sentence, { cause }), { code })
  }
}
