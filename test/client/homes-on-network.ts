/** Creates data directories of users on a local mixnet with one real node, and runs the command line in them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createCheapHome } from '../support/cheap-home.js'
import { startLocalFederation, temporaryFolder } from './local-federation.js'
import type { Ended } from './rookery.js'
import { rookeryInProcess } from './rookery-in-process.js'

interface Test {
  teardown(run: () => unknown): void
  equal<Wanted>(found: unknown, wanted: Wanted): unknown
}

export const passphrase = 'correct horse battery staple'

export type Run = (...words: string[]) => Promise<Ended>

export interface Homes {
  /** The folder that contains all data directories. */
  readonly folder: string
  readonly env: Record<string, string>
  /** The invite of the federation. */
  readonly invite: string
  /** The arguments of the command that initialises a data directory for this federation. */
  readonly init: readonly string[]
  /** Returns a function that runs the command line in a data directory, which need not exist yet. */
  of(home: string): Run
  /** Creates a data directory for the federation, with a key derivation that is cheap to run. */
  join(home: string): Promise<Run>
}

export async function homesOnNetwork(t: Test): Promise<Homes> {
  const { path: folder, remove } = temporaryFolder('rookery-homes-')
  t.teardown(remove)
  const passphraseFile = join(folder, 'passphrase')
  writeFileSync(passphraseFile, `${passphrase}\n`, { mode: 0o600 })
  const federation = await startLocalFederation()
  t.teardown(() => federation.close())
  const { apiUrl, node } = federation
  const env = {
    ROOKERY_PASSPHRASE_FILE: passphraseFile,
    ROOKERY_TIMEOUT: '120',
    ROOKERY_RECEIPT_DELAY: '1',
  }
  const of =
    (home: string): Run =>
    (...words) =>
      rookeryInProcess([...words, '--home', join(folder, home)], env)
  const init = ['init', '--invite', node.invite, '--mixnet', 'local', '--mixnet-api', apiUrl]
  return {
    folder,
    env,
    of,
    invite: node.invite,
    init,
    async join(home) {
      await createCheapHome(join(folder, home), passphrase)
      const run = of(home)
      t.equal((await run(...init)).exitCode, 0)
      return run
    },
  }
}

/** Creates a data directory and registers a name in it. */
export async function registered(t: Test, homes: Pick<Homes, 'join'>, name: string): Promise<Run> {
  const run = await homes.join(name)
  t.equal((await run('register', name)).exitCode, 0)
  return run
}

/**
 * Keeps a data directory online in this process. Its commands then go through its socket, and need no Nym client of
 * their own. Messages stay unread until a command shows them.
 * @returns A function that takes the data directory offline again.
 */
export async function keepOnline(
  t: Test,
  homes: Homes,
  home: string,
): Promise<() => Promise<Ended>> {
  const stop = new AbortController()
  const ready = Promise.withResolvers<undefined>()
  const ended = rookeryInProcess(['serve', '--home', join(homes.folder, home)], homes.env, {
    signal: stop.signal,
    onStdout: (stdout) => stdout.includes('Ready.') && ready.resolve(undefined),
  })
  const close = () => {
    stop.abort()
    return ended
  }
  t.teardown(close)
  const early = await Promise.race([ended, ready.promise])
  if (early !== undefined) throw new Error(`rookery serve ended: ${early.stderr}`)
  return close
}

interface Shown {
  readonly conversations: readonly {
    readonly messages: readonly { readonly text: string }[]
  }[]
}

/** Returns the message texts in the output of `inbox --json`. */
export function textsOf(ended: Ended): string[] {
  const { conversations } = ended.json() as Shown
  return conversations.flatMap(({ messages }) => messages.map(({ text }) => text))
}
