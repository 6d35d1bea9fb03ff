/** Lists the files of the project, both in a clone and in a source archive without git. */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Returns the paths of all files that are not ignored, relative to `root` and with forward slashes. */
export function listSourceFiles(root: string): string[] {
  return listWithGit(root) ?? listWithoutGit(root)
}

/** Git also knows the developer's own ignore rules, such as those for the files of an editor. */
function listWithGit(root: string): string[] | undefined {
  // An archive may have been unpacked inside another repository.
  if (!existsSync(join(root, '.git'))) return undefined
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  if (status !== 0) return undefined
  return stdout.split('\0').filter((file) => file !== '' && existsSync(join(root, file)))
}

function listWithoutGit(root: string): string[] {
  const lines = readFileSync(join(root, '.gitignore'), 'utf8').match(/^[^#\s].*/gm) ?? []
  const rules = ['.git', ...lines].map(parseIgnoreRule)
  const list = (folder: string): string[] =>
    readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const path = folder + entry.name + (entry.isDirectory() ? '/' : '')
      if (rules.findLast(({ pattern }) => pattern.test(`/${path}`))?.ignores) return []
      return entry.isDirectory() ? list(path) : [path]
    })
  return list('')
}

/** Parses the forms that our .gitignore uses: `*`, a leading `!`, and a leading or trailing slash. */
function parseIgnoreRule(line: string): { pattern: RegExp; ignores: boolean } {
  const glob = line.replace(/^!/, '')
  const source = glob.replaceAll('.', '\\.').replaceAll('*', '[^/]+')
  const pattern = new RegExp(`${glob.startsWith('/') ? '^' : '/'}${source}/?$`)
  return { pattern, ignores: glob === line }
}
