/** Paths as people write them, and what is said of a place that cannot be used. */
import { accessSync, constants, statSync } from 'node:fs'
import { homedir, userInfo } from 'node:os'
import { dirname, join } from 'node:path'

/** Of whoever runs this, also where HOME is set to nothing. */
export function homeFolder(): string {
  return homedir() || userInfo().homedir
}

/** Shells know `~` at the beginning of a word only: not in `--home=~/x`, nor in files and variables. */
export function expandedPath(path: string): string {
  return /^~(?=$|[/\\])/.test(path) ? join(homeFolder(), path.slice(1)) : path
}

/** Somebody is kept from a place. The sentence names it, its owner, and what to do. */
export class ForbiddenError extends Error {
  override readonly name = 'ForbiddenError'
  readonly code = 'EACCES'
}

/**
 * Like `existsSync`, but what may not be seen is not taken for missing.
 * @param option by which another place can be given
 * @throws ForbiddenError
 */
export function isThere(path: string, option: string): boolean {
  try {
    // The folder may be closed, or the file in it.
    statSync(path)
    accessSync(path, constants.R_OK)
    return true
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined
    if (code === 'EACCES' || code === 'EPERM') throw new ForbiddenError(forbidden(path, option))
    return false
  }
}

function forbidden(path: string, option: string): string {
  const { closed, owner } = nearestSeen(path)
  const you = process.getuid?.()
  const whose = owner === you ? 'Its permissions keep you out.' : ownedBy(owner, you)
  return `You may not use ${closed}. ${whose} Or give ${option} another folder.`
}

function ownedBy(owner: number, you: number | undefined): string {
  const name = owner === 0 ? 'root' : `user ${owner}`
  return `It belongs to ${name}, and you are ${you === 0 ? 'root' : `user ${you}`}: run this as its owner.`
}

/** The deepest part of a path of which anything can be told. */
function nearestSeen(path: string): { readonly closed: string; readonly owner: number } {
  try {
    return { closed: path, owner: statSync(path).uid }
  } catch (error) {
    if (dirname(path) === path) throw error
    return nearestSeen(dirname(path))
  }
}
