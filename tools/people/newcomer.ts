/** Somebody who has read the manual: she types commands of `rookery`, each a process of its own, in a home of hers. */
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

const currentProgram = fileURLToPath(new URL('../../client/cli/main.js', import.meta.url))

export interface NewcomerOptions {
  readonly name: string
  /** Of her home and passphrase; made here. */
  readonly folder: string
  readonly invite: string
  readonly apiUrl: string | readonly string[]
  /** `local` unless given. */
  readonly mixnetKind?: 'nym' | 'local'
  /** The key of her gateway. */
  readonly gateway?: string
  /** The file of `rookery`, if she runs another version. */
  readonly program?: string
  readonly signal?: AbortSignal
}

/** What a command has answered. */
export interface Typed {
  readonly exitCode: number
  /** From the start of the process to its end. */
  readonly ms: number
  /** Its JSON object. */
  readonly answer: Readonly<Record<string, unknown>>
  readonly stderr: string
}

export interface Newcomer {
  readonly name: string
  /** Runs one command, whatever its exit code. */
  type(...words: readonly string[]): Promise<Typed>
  /** @throws Error for every other exit code, with what was said */
  expect(exitCode: number, ...words: readonly string[]): Promise<Typed>
}

/** Makes her home: `rookery init`. */
export async function openNewcomer(options: NewcomerOptions): Promise<Newcomer> {
  const {
    name,
    folder,
    invite,
    apiUrl,
    signal,
    mixnetKind = 'local',
    program = currentProgram,
  } = options
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const passphraseFile = join(folder, 'passphrase')
  writeFileSync(passphraseFile, `the passphrase of ${name}\n`, { mode: 0o600 })
  const env = {
    PATH: process.env.PATH,
    HOME: folder,
    ROOKERY_HOME: join(folder, 'home'),
    ROOKERY_PASSPHRASE_FILE: passphraseFile,
  }
  const type = (...words: readonly string[]): Promise<Typed> => {
    const startedMs = performance.now()
    return new Promise((resolve, reject) => {
      const args = [program, ...words, '--json']
      const child = execFile(process.execPath, args, { env, signal }, (error, stdout, stderr) => {
        const ms = performance.now() - startedMs
        const { exitCode } = child
        if (exitCode === null) return reject(error ?? new Error('It ended without an exit code.'))
        resolve({ exitCode, ms, answer: JSON.parse(stdout.trim() || '{}'), stderr })
      })
    })
  }
  const newcomer: Newcomer = {
    name,
    type,
    async expect(exitCode, ...words) {
      const typed = await type(...words)
      if (typed.exitCode === exitCode) return typed
      const said = `${JSON.stringify(typed.answer)}\n${typed.stderr}`
      throw new Error(`${name}: rookery ${words.join(' ')} ended with ${typed.exitCode}: ${said}`)
    },
  }
  await newcomer.expect(
    ...([
      0,
      'init',
      '--invite',
      invite,
      '--mixnet',
      mixnetKind,
      '--mixnet-api',
      `${apiUrl}`,
    ] as const),
    ...(options.gateway === undefined ? [] : ['--gateway', options.gateway]),
  )
  return newcomer
}

/** The texts that `inbox` has shown. */
export function textsOf({ answer }: Typed): string[] {
  const { conversations } = answer as {
    readonly conversations: readonly { readonly messages: readonly { readonly text: string }[] }[]
  }
  return conversations.flatMap(({ messages }) => messages.map(({ text }) => text))
}

/** The nodes that a registration lists as its homes, as hex keys. */
export function homesOf({ answer }: Typed): readonly string[] {
  return answer.homeNodes as readonly string[]
}
