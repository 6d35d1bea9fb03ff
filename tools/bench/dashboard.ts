/** Benchmarks a node's dashboard and metrics: how fast they load, and how much processor time they cost the node. */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { chromium } from 'playwright-core'
import { startLocalNode } from '../cluster/local-node.js'
import { registerSyntheticNames } from '../cluster/operator-requests.js'
import { startLocalnet } from '../localnet/index.js'
import { chromiumLaunchOptions } from './chromium.js'
import { createResultRow, quantile, type Row, timed } from './measure.js'
import { createTemporaryFolder } from './temporary-folder.js'

const names = 100_000
const namesPerSecond = 2_000
const scrapes = 40
const visits = 5
const watchedMs = 30_000

export async function benchDashboard(): Promise<Row[]> {
  const folder = createTemporaryFolder()
  const mixnet = await startLocalnet({ meanDelayMs: 0 })
  const dataDirectory = join(folder.path, 'node')
  const node = await startLocalNode({
    dataDirectory,
    apiUrl: mixnet.apiUrl,
    logFile: join(folder.path, 'log'),
    admissionBits: 0,
    args: ['--http', '0', '--fault-injection'],
  })
  const url = String(node.child.ready.dashboard)
  const browser = await chromium.launch(chromiumLaunchOptions())
  try {
    const loadOptions = { count: names, seconds: names / namesPerSecond }
    const { signal } = new AbortController()
    const { certified } = await registerSyntheticNames(
      dataDirectory,
      loadOptions,
      () => undefined,
      signal,
    )
    const scraping: number[] = []
    for (let i = 0; i < scrapes; i++) {
      const metrics = await timed(fetch(`${url}metrics`).then((response) => response.text()))
      scraping.push(metrics.ms)
      await pause(20)
    }
    const paints: number[] = []
    for (let i = 0; i < visits; i++) {
      const page = await browser.newPage()
      await page.goto(url)
      await page.getByText('The node is running').waitFor()
      paints.push(
        await page.evaluate(
          () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0,
        ),
      )
      await page.close()
    }
    const alone = await measureIdleCpuPercent(url)
    const page = await browser.newPage()
    await page.goto(url)
    await page.getByText('The node is running').waitFor()
    const watched = await measureIdleCpuPercent(url)
    return [
      createResultRow(
        `Metrics of a node with ${certified} names, p50`,
        quantile(scraping, 0.5),
        'ms',
        {
          target: { of: 'value', atMost: 20 },
        },
      ),
      createResultRow('First paint of the dashboard, p50', quantile(paints, 0.5), 'ms', {
        target: { of: 'value', atMost: 1_000 },
      }),
      createResultRow('Processor of a node, by an open dashboard', watched - alone, '%', {
        target: { of: 'value', atMost: 1 },
      }),
    ]
  } finally {
    await browser.close()
    await node.child.stop()
    await mixnet.close()
    folder.remove()
  }
}

/** Returns the node's processor use over `watchedMs`, in percent of one core, while it gets no other requests. */
async function measureIdleCpuPercent(url: string): Promise<number> {
  const before = await fetchCpuSecondsMetric(url)
  await pause(watchedMs)
  return (100 * ((await fetchCpuSecondsMetric(url)) - before)) / (watchedMs / 1_000)
}

async function fetchCpuSecondsMetric(url: string): Promise<number> {
  const text = await (await fetch(`${url}metrics`)).text()
  return Number(/^process_cpu_seconds_total (\S+)/m.exec(text)?.[1])
}
