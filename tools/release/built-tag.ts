/**
 * The package as a git tag. npm has to fetch the build tools and to build whenever it installs the sources from git; this
 * tag has the built files and no scripts, so npm only copies it.
 */
import { mkdirSync } from 'node:fs'
import { devNull } from 'node:os'
import { runIn } from './commands.js'

export interface BuiltTagOrder {
  /** What `npm pack` has made. */
  readonly packageFile: string
  readonly version: string
  /** Since 1970: the time of the commit. */
  readonly seconds: number
  /** A new one, to work in. */
  readonly folder: string
  /** Where the git bundle goes. */
  readonly file: string
}

/** Writes a git bundle with the tag. Its one commit has no parent, and is the same whoever makes it. */
export async function bundleBuiltTag(order: BuiltTagOrder): Promise<void> {
  const { packageFile, version, seconds, folder, file } = order
  const environment: Record<string, string> = {
    // A maintainer's own settings would sign the commit, or change line ends.
    GIT_CONFIG_GLOBAL: devNull,
    GIT_CONFIG_NOSYSTEM: '1',
    XDG_CONFIG_HOME: folder,
  }
  for (const role of ['AUTHOR', 'COMMITTER']) {
    environment[`GIT_${role}_NAME`] = 'Rookery'
    environment[`GIT_${role}_EMAIL`] = 'release@rookery.invalid'
    environment[`GIT_${role}_DATE`] = `@${seconds} +0000`
  }
  const git = (...args: string[]) => runIn(folder, 'git', args, environment)
  // Not `v…`: such a tag is of the sources, and starts a release.
  const tag = `built-${version}`
  mkdirSync(folder)
  await runIn(folder, 'tar', ['-xzf', packageFile, '--strip-components=1'])
  await git('init', '--quiet')
  // Several threads find other deltas each time.
  await git('config', 'pack.threads', '1')
  await git('add', '--all')
  await git('commit', '--quiet', '--message', `Rookery ${version}, built`)
  await git('tag', tag)
  await git('bundle', 'create', file, tag)
}
