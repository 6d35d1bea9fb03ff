/** Checks and copies the sources of a release: the files that git knows, which must match a commit. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runInFolderForStdout } from './commands.js'
import { ReleaseError } from './release-error.js'

const shownFiles = 5

export interface ReleaseTarget {
  /** The repository's root. */
  readonly root: string
  readonly version: string
  /** The output folder of the release. */
  readonly folder: string
  /** Builds a trial release, for which uncommitted changes are allowed. */
  readonly isDraft: boolean
}

/**
 * Checks that the working tree is the requested version.
 * @throws ReleaseError if it is not, or if the output folder has files that would be overwritten
 */
export async function assertSourcesMatchRelease({
  root,
  version,
  folder,
  isDraft,
}: ReleaseTarget): Promise<void> {
  if (!/^\d+\.\d+\.\d+(-[\da-z]+(\.[\da-z]+)*)?$/.test(version)) {
    throw new ReleaseError(`'${version}' is no version. It looks like 1.2.3, or 1.2.3-beta.1.`)
  }
  const packageVersion = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version
  if (packageVersion !== version) {
    const change = `npm version --no-git-tag-version ${version}`
    throw new ReleaseError(
      `package.json has version ${packageVersion}. For ${version} run: ${change}`,
    )
  }
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    throw new ReleaseError(`${folder} is not empty. Delete it, or name another one with --out.`)
  }
  if (isDraft) return
  const changed = (await runInFolderForStdout(root, 'git', ['status', '--porcelain']))
    .trimEnd()
    .split('\n')
  if (changed[0] !== '') {
    const files = changed.slice(0, shownFiles).map((line) => line.slice(3))
    const others = changed.length > shownFiles ? ', …' : ''
    throw new ReleaseError(`Commit these changes first, or undo them: ${files.join(', ')}${others}`)
  }
  const commitOf = (what: string) =>
    runInFolderForStdout(root, 'git', ['rev-list', '-n', '1', what])
  const tag = `v${version}`
  if ((await runInFolderForStdout(root, 'git', ['tag', '--list', tag])).trim() === '') return
  if ((await commitOf(`refs/tags/${tag}`)) !== (await commitOf('HEAD'))) {
    throw new ReleaseError(
      `${tag} is already another commit. Check it out, or choose a new version.`,
    )
  }
}

/** Returns the commit's time in seconds since 1970. It is the only timestamp in a release. */
export async function commitTimestampSeconds(root: string): Promise<number> {
  return Number(await runInFolderForStdout(root, 'git', ['log', '-1', '--format=%ct']))
}

export async function copyUnignoredFiles(root: string, to: string): Promise<void> {
  const which = ['--cached', '--others', '--exclude-standard']
  const listed = await runInFolderForStdout(root, 'git', ['ls-files', '-z', ...which])
  for (const file of listed.split('\0').sort()) {
    if (file === '' || !existsSync(join(root, file))) continue
    mkdirSync(dirname(join(to, file)), { recursive: true })
    copyFileSync(join(root, file), join(to, file))
  }
}
