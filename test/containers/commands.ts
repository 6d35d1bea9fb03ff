/** Runs external programs to completion. */
import { execFile } from 'node:child_process'

export interface Outcome {
  readonly code: number
  readonly stdout: string
  /** The output of stdout and stderr, in order of arrival. */
  readonly said: string
}

export interface RunOptions {
  readonly environment?: Readonly<Record<string, string>>
  /** The number of seconds after which the program is killed. */
  readonly secondsMax?: number
}

/** Runs a program. Never rejects: a program that cannot start or times out gets an exit code other than 0. */
export function run(
  program: string,
  args: readonly string[],
  { environment = {}, secondsMax = 180 }: RunOptions = {},
): Promise<Outcome> {
  return new Promise((resolve) => {
    const child = execFile(
      program,
      [...args],
      {
        env: { ...process.env, ...environment },
        timeout: secondsMax * 1_000,
        maxBuffer: 64 * 1_024 * 1_024,
      },
      (error, stdout) => {
        const ended = child.exitCode ?? (error === null ? 0 : -1)
        if (child.exitCode === null && error !== null) said.push(`${error.message}\n`)
        resolve({ code: ended, stdout, said: said.join('') })
      },
    )
    const said: string[] = []
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (chunk) => said.push(String(chunk)))
    }
  })
}

/**
 * Runs a program that must succeed.
 * @throws Error If it fails, with the end of its output.
 */
export async function runOrThrow(
  program: string,
  args: readonly string[],
  options?: RunOptions,
): Promise<Outcome> {
  const outcome = await run(program, args, options)
  if (outcome.code === 0) return outcome
  const shown = [program, ...args].join(' ')
  throw new Error(`${shown} ended with ${outcome.code}:\n${outcome.said.slice(-4_000)}`)
}

/**
 * Polls until `good` accepts the result.
 * @param secondsMax An upper bound for slow machines, not the expected duration.
 * @throws Error After that time, with the last result.
 */
export async function until<Answer>(
  what: string,
  ask: () => Promise<Answer>,
  good: (answer: Answer) => boolean,
  secondsMax = 300,
): Promise<Answer> {
  const deadline = performance.now() + secondsMax * 1_000
  for (;;) {
    const answer = await ask()
    if (good(answer)) return answer
    if (performance.now() > deadline) {
      throw new Error(`${what}: not within ${secondsMax} s, but ${JSON.stringify(answer)}`)
    }
    await new Promise((resolve) => setTimeout(resolve, 500))
  }
}
