/** Homes of users on a local mixnet with one real node, and the command line run in each. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createCheapHome } from '../support/cheap-home.js'
import { startLocalFederation, temporaryFolder } from './local-federation.js'
import type { Ended } from './rookery.js'
import { rookeryHere } from './rookery-here.js'

interface Test {
  teardown(run: () => unknown): void
  equal<Wanted>(found: unknown, wanted: Wanted): unknown
}

export const passphrase = 'correct horse battery staple'

export type Run = (...words: string[]) => Promise<Ended>

export interface Homes {
  /** Where all of them are. */
  readonly folder: string
  readonly env: Record<string, string>
  /** Of the federation. */
  readonly invite: string
  /** Makes a home of it, as words of a command. */
  readonly init: readonly string[]
  /** Runs the command line in a home, which need not be there yet. */
  of(home: string): Run
  /** Makes a home of the federation, which is cheap to unlock. */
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
      rookeryHere([...words, '--home', join(folder, home)], env)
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

/** Makes a home with a name. */
export async function registered(t: Test, homes: Pick<Homes, 'join'>, name: string): Promise<Run> {
  const run = await homes.join(name)
  t.equal((await run('register', name)).exitCode, 0)
  return run
}

/**
 * Keeps a home online in this process. Its commands then go through the home's socket, and need no Nym client of their
 * own. Messages stay unread until a command shows them.
 * @returns a function that takes the home offline again
 */
export async function keepOnline(
  t: Test,
  homes: Homes,
  home: string,
): Promise<() => Promise<Ended>> {
  const stop = new AbortController()
  const ready = Promise.withResolvers<undefined>()
  const ended = rookeryHere(['serve', '--home', join(homes.folder, home)], homes.env, {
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

/** What `inbox --json` has shown. */
export function textsOf(ended: Ended): string[] {
  const { conversations } = ended.json() as Shown
  return conversations.flatMap(({ messages }) => messages.map(({ text }) => text))
}
