/** Runs `npm run year` in a process of its own, because it replaces the clock. */
import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import type { Test } from 'tap'

const program = fileURLToPath(new URL('../../tools/year/main.js', import.meta.url))

export function year(
  options: string,
  ...more: readonly string[]
): Promise<{ status: number | null; said: string }> {
  return new Promise((resolve) => {
    const child = execFile(
      process.execPath,
      [program, ...options.split(' '), ...more],
      (_, stdout, stderr) => resolve({ status: child.exitCode, said: `${stderr}${stdout}` }),
    )
  })
}

/** Adds a test for each scenario, which runs it on the given stores. */
export function testScenarios(
  t: Test,
  scenarios: readonly string[],
  stores = ['sqlite', 'page'],
): void {
  for (const scenario of scenarios) {
    t.test(`the scenario ${scenario} passes on ${stores.join(' and ')}`, async (t) => {
      const { status, said } = await year(
        `--scenario ${scenario} --store ${stores.length > 1 ? 'mixed' : stores[0]}`,
      )
      for (const store of stores) {
        t.match(said, new RegExp(`^${scenario} holds on ${store}$`, 'm'))
      }
      t.equal(status, 0, said)
    })
  }
}
