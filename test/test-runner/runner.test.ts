/** The test runner must report every way in which a file can fail, and must keep the files of one process apart. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import {
  needsOwnProcess,
  selectFiles,
  takeNextPreferringSameFolder,
} from '../../tools/test-runner/selection.js'
import { TestProcess } from '../../tools/test-runner/test-process.js'
import { matches } from '../support/matches.js'

const output = 'ignore'

/** Returns a function that writes a test file with the given body, and returns its path. */
function fileWriter(t: Test): (body: string) => string {
  const folder = t.testdir()
  let count = 0
  return (body) => {
    count += 1
    const file = join(folder, `${count}.mjs`)
    writeFileSync(file, `import t from 'tap'\n${body}`)
    return file
  }
}

t.test('files that share a process get their own counts, output and teardown', async (t) => {
  const write = fileWriter(t)
  const mark = join(t.testdirName, 'torn down')
  const shared = new TestProcess()
  const first = await shared.run(
    write(`import { writeFileSync } from 'node:fs'
      t.teardown(() => writeFileSync(${JSON.stringify(mark)}, ''))
      t.test('late', async (t) => { await new Promise((done) => setTimeout(done, 20)); t.ok(1) })
      t.test('wrong', async (t) => t.equal('found this', 'wanted that'))
      t.test('absent', { skip: 'no browser' }, () => {})`),
  )
  t.strictSame(first.counts, { pass: 1, fail: 1, skip: 1 })
  t.match(first.lines.join('\n'), /not ok[\s\S]*\+found this[\s\S]*SKIP no browser/)
  t.ok(existsSync(mark))
  const thrown = await shared.run(write(`t.test('throws', async () => { throw new Error('oh') })`))
  t.equal(thrown.counts.fail, 1)
  const good = await shared.run(write(`t.test('good', async (t) => { t.ok(1); t.ok(2) })`))
  matches(t, good, { counts: { pass: 1, fail: 0, skip: 0 }, lines: [] })
  const empty = await shared.run(write(''))
  matches(t, empty, { counts: { fail: 1 }, lines: [/has no assertions/] })
  t.equal(await shared.close(), undefined)
})

t.test('the totals count test cases, and lose no failure', async (t) => {
  const write = fileWriter(t)
  const shared = new TestProcess()
  const nested = (body: string) => `t.test('outer', async (t) => { await ${body} })`
  const expected = [
    [nested(`t.test('inner', async (t) => { t.ok(1); t.ok(2); t.ok(3) })`), 2, 0, 0],
    [nested(`t.test('inner', async (t) => { t.ok(0); t.ok(0); t.ok(0) })`), 0, 2, 0],
    [nested(`t.test('inner', async (t) => t.ok(1)); t.ok(0)`), 1, 1, 0],
    [nested(`t.test('inner', { skip: 'absent' }, () => {})`), 1, 0, 1],
    [`t.ok(0, 'outside'); t.test('good', async (t) => t.ok(1))`, 1, 1, 0],
  ] as const
  for (const [body, pass, fail, skip] of expected) {
    t.strictSame((await shared.run(write(body))).counts, { pass, fail, skip }, body)
  }
  t.equal(await shared.close(), undefined)
})

t.test('a file fails if it ends its process, or if its tests never end', async (t) => {
  const write = fileWriter(t)
  const bodies = [
    `t.test('exits', async (t) => { t.ok(1); process.exit(0) })`,
    `t.test('rejects', async (t) => { t.ok(1); Promise.reject(new Error('unhandled')) })`,
    `t.test('fine', async (t) => t.ok(1)); throw new Error('while loading')`,
  ]
  for (const body of bodies) {
    const { counts } = await new TestProcess({ output }).runFileAndExit(write(body))
    t.ok(counts.fail > 0, body)
  }
  const hanging = write(`t.test('hangs', () => new Promise(() => {}))`)
  const result = await new TestProcess({ fileMs: 100, output }).runFileAndExit(hanging)
  matches(t, result, { counts: { fail: 1 }, lines: [/did not finish within/] })
})

t.test('a file fails if it leaves a handle open', async (t) => {
  const leaking = fileWriter(t)(`t.test('leaks', async (t) => t.ok(setInterval(() => {}, 1_000)))`)
  const result = await new TestProcess({ output, exitMs: 100 }).runFileAndExit(leaking)
  matches(t, result, { counts: { pass: 1, fail: 1 }, lines: [/left a timer or a handle open/] })
})

t.test('files are selected by tier and by path', async (t) => {
  const [fast, slow] = ['node/a.test.js', 'node/b.slow.test.js']
  const compiled = [fast, slow, 'node/a.test.js.map', 'node/helper.js']
  t.strictSame(selectFiles(compiled, 'fast', []).files, [fast])
  t.strictSame(selectFiles(compiled, 'slow', []).files, [slow])
  t.strictSame(selectFiles(compiled, 'checks', []).files, [])
  t.strictSame(selectFiles(compiled, undefined, ['node']).files, [fast, slow])
  t.strictSame(selectFiles(compiled, undefined, ['test/node/a.test.ts', 'nod/']), {
    files: [fast],
    unmatched: ['nod/'],
  })
})

t.test('a job stays in its folder, then prefers a free one, and no file is lost', async (t) => {
  const queue = ['a/2.test.js', 'b/1.test.js', 'c/2.test.js']
  const others = ['a/1.test.js']
  t.equal(takeNextPreferringSameFolder(queue, 'c/1.test.js', others), 'c/2.test.js')
  t.equal(takeNextPreferringSameFolder(queue, 'c/2.test.js', others), 'b/1.test.js')
  t.equal(takeNextPreferringSameFolder(queue, 'b/1.test.js', others), 'a/2.test.js')
  t.equal(takeNextPreferringSameFolder(queue, 'a/2.test.js', others), undefined)
})

t.test('long files belong to the slow tier, and share a process', async (t) => {
  const long = 'node/c.long.test.js'
  t.strictSame(selectFiles([long], 'fast', []).files, [])
  t.strictSame(selectFiles([long], 'slow', []).files, [long])
  t.equal(needsOwnProcess(long), false)
})
