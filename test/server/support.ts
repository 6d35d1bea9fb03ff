/** Provides the folders and settings of a server, for tests that run its commands without containers. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Terminal } from '../../node/cli/terminal.js'
import { runServerCommand } from '../../tools/server/commands.js'
import type { ServerFolders } from '../../tools/server/settings.js'
import { type CleanUp, temporaryDirectory } from '../node/support/directory.js'

export const passphrase = 'a test passphrase 5f0c29d7'

const validSettings = { ROOKERY_DOMAIN: 'chat.community.org', ROOKERY_PASSPHRASE: passphrase }

export function emptyServer(t: CleanUp) {
  const root = temporaryDirectory(t)
  const folder = (name: string) => {
    mkdirSync(join(root, name))
    return join(root, name)
  }
  const folders: ServerFolders = {
    data: folder('data'),
    secrets: folder('secrets'),
    backups: folder('backups'),
    published: folder('published'),
    webSocket: join(root, 'web.sock'),
    scratch: join(root, 'scratch'),
    genesis: join(root, 'genesis.json'),
  }
  return {
    folders,

    /** Runs a command that ends by itself, with valid settings and these changes to them. */
    async run(args: readonly string[], changes: Readonly<Record<string, string>> = {}) {
      const lines: string[] = []
      const terminal: Terminal = {
        environment: { ...validSettings, ...changes },
        data: (line) => lines.push(line),
        notice: (line) => lines.push(line),
        stopRequested: () => new Promise(() => {}),
        abandon: () => {
          throw new Error('No command abandons the process.')
        },
      }
      return { code: await runServerCommand(args, terminal, folders), lines }
    },

    /** Returns the content of the node's files and secrets by name, without SQLite's temporary files. */
    files(): Record<string, string> {
      const entries = [folders.data, folders.secrets].flatMap((path) =>
        readdirSync(path)
          .filter((name) => !/-(shm|wal)$/.test(name))
          .map((name) => [name, readFileSync(join(path, name), 'latin1')]),
      )
      return Object.fromEntries(entries)
    },
  }
}
