/** Tests that the year simulation catches a planted fault for each of the six promises. */
import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import t from 'tap'
import type { StoryResult } from './planted-faults.js'

const program = fileURLToPath(new URL('planted-faults-program.js', import.meta.url))
const { stdout } = await promisify(execFile)(process.execPath, [program])
const results: readonly StoryResult[] = JSON.parse(stdout)

t.test('each promise has a planted fault', async (t) => {
  const promises = results.flatMap(({ expected }) =>
    expected.flatMap((finding) => finding.match(/^\d/) ?? []),
  )
  t.strictSame([...new Set(promises)].sort(), ['1', '2', '3', '4', '5', '6'])
})

for (const { title, expected, withoutFault, withFault } of results) {
  t.test(`the judge notices that ${title}`, async (t) => {
    t.strictSame(withoutFault, [], 'without the fault')
    t.strictSame(
      expected.filter((one) => withFault.includes(one)),
      expected,
      'with the fault',
    )
  })
}
