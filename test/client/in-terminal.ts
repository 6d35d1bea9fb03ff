/** Runs `rookery` in a real terminal, through Python's pty module, for tests that need one. */
import { spawn, spawnSync } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { program } from './rookery.js'

/** The reason to skip tests that need a terminal, if any. Python for Windows has no working pty module. */
export const noTerminal =
  spawnSync('python3', ['-c', 'import pty']).status !== 0 && 'no python3 with pty'

/** A Python script that types each answer once its prompt has been shown, and exits when the program does. */
const driver = `
import json, os, pty, re, sys
words, steps = json.loads(sys.argv[1]), json.loads(sys.argv[2])
pid, screen = pty.fork()
if pid == 0:
    os.execvp(words[0], words)
shown = everything = b''
while True:
    try:
        part = os.read(screen, 65536)
    except OSError:
        part = b''
    if not part:
        break
    shown += part
    everything += part
    while steps and steps[0][0].encode() in shown:
        shown = shown.split(steps[0][0].encode(), 1)[1]
        sheet = b' '.join(re.findall(rb'[0-9]+ ([a-z]+)(?=  |\\r)', everything)[-24:])
        os.write(screen, steps.pop(0)[1].encode().replace(b'{sheet}', sheet))
    sys.stdout.buffer.write(part)
sys.stdout.buffer.flush()
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
`

export interface TerminalStep {
  readonly when: string
  /** `{sheet}` stands for the last 24 numbered words that the program has shown. */
  readonly type: string
}

export async function inTerminal(
  words: readonly string[],
  env: Record<string, string>,
  steps: readonly TerminalStep[],
  main = program,
): Promise<{ readonly exitCode: number | null; readonly shown: string }> {
  const typed = steps.map(({ when, type }) => [when, type])
  const child = spawn(
    'python3',
    ['-c', driver, JSON.stringify([process.execPath, main, ...words]), JSON.stringify(typed)],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
      // Colour codes would interrupt the text that a step waits for.
      env: { PATH: process.env.PATH, TERM: 'xterm', NO_COLOR: '1', ...env },
    },
  )
  const ended = new Promise<number | null>((done) => child.on('close', done))
  return { shown: await text(child.stdout), exitCode: await ended }
}
