/**
 * A simulated user of the command line, who runs each `rookery` command as a separate process, with the user's own data
 * directory.
 */
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

const currentProgram = fileURLToPath(new URL('../../client/cli/main.js', import.meta.url))

export interface NewcomerOptions {
  readonly name: string
  /** The folder for the user's data directory and passphrase file. It is created if necessary. */
  readonly folder: string
  readonly invite: string
  readonly apiUrl: string | readonly string[]
  /** The kind of mixnet. The default is `local`. */
  readonly mixnetKind?: 'nym' | 'local'
  /** The identity key of the user's gateway. */
  readonly gateway?: string
  /** The entry file of `rookery`, to run another version. */
  readonly program?: string
  readonly signal?: AbortSignal
}

/** The result of one command. */
export interface CommandResult {
  readonly exitCode: number
  /** The time from the start of the process to its exit. */
  readonly ms: number
  /** The JSON object that the command printed. */
  readonly answer: Readonly<Record<string, unknown>>
  readonly stderr: string
}

export interface CommandLineUser {
  readonly name: string
  /** Runs one command, and resolves whatever its exit code is. */
  type(...argv: readonly string[]): Promise<CommandResult>
  /**
   * Runs one command that must end with `exitCode`.
   * @throws Error with the command's output, for any other exit code
   */
  expect(exitCode: number, ...argv: readonly string[]): Promise<CommandResult>
}

/** Creates the user's data directory with `rookery init`. */
export async function initCommandLineUser(options: NewcomerOptions): Promise<CommandLineUser> {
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
  const type = (...argv: readonly string[]): Promise<CommandResult> => {
    const startedMs = performance.now()
    return new Promise((resolve, reject) => {
      const args = [program, ...argv, '--json']
      const child = execFile(process.execPath, args, { env, signal }, (error, stdout, stderr) => {
        const ms = performance.now() - startedMs
        const { exitCode } = child
        if (exitCode === null) return reject(error ?? new Error('It ended without an exit code.'))
        resolve({ exitCode, ms, answer: JSON.parse(stdout.trim() || '{}'), stderr })
      })
    })
  }
  const newcomer: CommandLineUser = {
    name,
    type,
    async expect(exitCode, ...argv) {
      const result = await type(...argv)
      if (result.exitCode === exitCode) return result
      const output = `${JSON.stringify(result.answer)}\n${result.stderr}`
      throw new Error(`${name}: rookery ${argv.join(' ')} ended with ${result.exitCode}: ${output}`)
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

/** Returns the message texts in the output of `inbox`. */
export function inboxTextsOf({ answer }: CommandResult): string[] {
  const { conversations } = answer as {
    readonly conversations: readonly { readonly messages: readonly { readonly text: string }[] }[]
  }
  return conversations.flatMap(({ messages }) => messages.map(({ text }) => text))
}

/** Returns the home nodes in the output of `register`, as node keys in hex. */
export function registeredHomeNodesOf({ answer }: CommandResult): readonly string[] {
  return answer.homeNodes as readonly string[]
}
