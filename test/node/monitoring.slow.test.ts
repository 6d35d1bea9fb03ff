/** Tests that the Prometheus and Grafana files query only metrics that nodes export. */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import t from 'tap'
import { containing, matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import { startTestNode } from './support/node.js'

const fileOf = (name: string) => fileURLToPath(repositoryFile(`tools/grafana/${name}`))

t.test('a node exports every metric that the dashboard and alerts use', async (t) => {
  const node = await startTestNode(t, { http: { host: '127.0.0.1', port: 0, lookups: false } })
  const metrics = await (await fetch(`${node.http}metrics`)).text()
  const told = new Set([...metrics.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name))
  for (const file of ['dashboard.json', 'alerts.yml', 'alerts.test.yml']) {
    const text = readFileSync(fileOf(file), 'utf8')
    const asked = new Set(text.match(/\b(rookery|process|nodejs)_[a-z\d_]+/g))
    t.ok(asked.size > 3, file)
    t.strictSame(
      [...asked].filter((name) => !told.has(name)),
      [],
      file,
    )
  }
})

const promtool = '/usr/bin/promtool'
const skip = existsSync(promtool) ? false : `no ${promtool}`

t.test('Prometheus accepts the rules, and alerts when it should', { skip }, async () => {
  const run = promisify(execFile)
  await run(promtool, ['test', 'rules', fileOf('alerts.test.yml')])
  await run(promtool, ['check', 'config', fileOf('prometheus.yml')])
})

t.test('Prometheus accepts every query of the dashboard', { skip }, async (t) => {
  const queries: string[] = []
  JSON.parse(readFileSync(fileOf('dashboard.json'), 'utf8'), (key, value: unknown) => {
    if (key === 'expr') queries.push(String(value).replaceAll('$__rate_interval', '1m'))
    return value
  })
  const rules = queries.map((expr, i) => ({ record: `query_${i}`, expr }))
  // JSON is YAML too.
  const folder = t.testdir({ rules: JSON.stringify({ groups: [{ name: 'dashboard', rules }] }) })
  const { stdout } = await promisify(execFile)(promtool, ['check', 'rules', join(folder, 'rules')])
  t.ok(queries.length > 10)
  matches(t, stdout, containing(`SUCCESS: ${queries.length} rules found`))
})
