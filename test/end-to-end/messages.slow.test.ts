/**
 * Sends 120 messages among six users over four nodes, while some users and a node are killed and 5 % of packets are
 * lost. The nodes record everything that they receive. Two users are careless: they use one Nym client for everything,
 * as programs that use the library may do. The nodes can identify the contacts of those two, and of no other user.
 * `npm run observe` runs this with more users.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { runSoakAndAnalyseNodes } from '../../tools/observe/observe.js'
import { ramDiskOrTempDirectory } from '../../tools/soak/scratch.js'
import { formatFault } from '../../tools/soak/verdict.js'
import { createNarrator } from '../../tools/start/narrator.js'

/** The number of log lines to show for a failed run. The last ones are the most informative. */
const toldMax = 30
const users = 6
const messages = 120
const careless = Array.from({ length: 2 }, (_, i) => `user-${i + 1}`)

t.test(
  'every message arrives once, and no node can identify a contact of a careful user',
  async (t) => {
    // The path of a Unix socket must be short, so this is not the test's own (long) directory.
    const directory = mkdtempSync(join(ramDiskOrTempDirectory(), 'rookery-messages-'))
    t.teardown(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }))
    const told: string[] = []
    const tells = createNarrator((line) => {
      told.push(line)
      t.comment(line)
    })
    const { truth, nodes, run } = await runSoakAndAnalyseNodes({
      directory,
      users,
      messages,
      loss: 0.05,
      seed: 'messages',
      meanDelayMs: 0,
      signal: new AbortController().signal,
      tell: (line) => tells.tell('', line),
      careless: careless.length,
      patienceMs: 300_000,
    }).catch((error: unknown) => {
      t.fail(String(error), { told: told.slice(-toldMax) })
      throw error
    })

    t.test('every message reaches each recipient exactly once, and its sender learns that', (t) => {
      const { faults } = run
      const why = faults.length > 0 ? { told: told.slice(-toldMax), warnings: run.warnings } : {}
      t.strictSame(faults.map(formatFault), [], why)
      t.ok(run.due > messages, 'some of them in groups')
      t.ok(run.figures.killedUsers > 0 && run.figures.nodeAwayMs > 0, 'it was no quiet time')
      t.end()
    })

    t.test('nodes can identify only the contacts of careless users', (t) => {
      const named = nodes.flatMap((node) => [...node.named])
      t.ok(named.length > 0, 'contacts of the careless are found')
      const isOfCareless = (pair: string) => pair.split(' ').some((name) => careless.includes(name))
      const others = named.filter((pair) => !isOfCareless(pair))
      t.strictSame(others, [], 'and those of nobody else')

      const circles = careless.map((name) => {
        const contacts = [...truth].filter((pair) => pair.split(' ').includes(name))
        return new Set(contacts.flatMap((pair) => pair.split(' ')))
      })
      const isAskedByCareless = (pair: string) =>
        circles.some((circle) => pair.split(' ').every((name) => circle.has(name)))
      for (const { node, requests, nameless } of nodes) {
        t.ok(requests.recorded > 0, `${node} has heard something`)
        const [before, after] = requests.counted
        t.ok(requests.recorded >= before && requests.recorded <= after, `${node} has recorded all`)
        const strange = [...nameless].filter((pair) => !isAskedByCareless(pair))
        t.strictSame(
          strange,
          [],
          `${node} sees two names under one tag only where the careless asked`,
        )
      }
      t.end()
    })
  },
)
