import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'

const program = fileURLToPath(new URL('./lock-process.js', import.meta.url))

/** Lets four processes try the lock, and then kills them. */
async function contend(path: string): Promise<string[]> {
  const children = Array.from({ length: 4 }, () =>
    spawn(process.execPath, [program, path], { stdio: ['pipe', 'pipe', 'inherit'] }),
  )
  const outcomes = await Promise.all(
    children.map(async ({ stdout }) => String((await once(stdout, 'data'))[0])),
  )
  for (const child of children) child.kill('SIGKILL')
  await Promise.all(children.map((child) => once(child, 'exit')))
  return outcomes.sort()
}

t.test('exactly one of many processes gets the lock', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'rookery-lock-'))
  t.teardown(() => rm(folder, { recursive: true }))
  const path = join(folder, 'lock')
  const oneHolder = ['held', 'refused', 'refused', 'refused']
  t.strictSame(await contend(path), oneHolder, 'of a new file')
  t.strictSame(await contend(path), oneHolder, 'after its holder was killed')
  await writeFile(path, JSON.stringify({ pid: 2 ** 30, host: 'elsewhere.invalid', id: 'gone' }))
  t.strictSame(await contend(path), oneHolder, 'of a file that a mixnet of 0.3.0 left behind')
})
