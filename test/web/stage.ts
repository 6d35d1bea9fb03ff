/**
 * Runs stories on one cluster and one Chromium, because starting them costs as much as a short story. Stories of one
 * stage run one after another, and must register different names.
 */
import { join } from 'node:path'
import { type Browser, chromium } from 'playwright-core'
import type { Test } from 'tap'
import { openRookery, type Rookery } from '../../client/library/index.js'
import { type SiteServer, serveSite } from '../../client/web/serve-site.js'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { Cluster } from '../../tools/cluster/cluster.js'
import { temporaryFolder } from '../client/local-federation.js'
import { launchOptions } from './launch-options.js'

/** The context of a story. Its site, users and browser contexts are closed when the story ends. */
export interface Stage {
  readonly cluster: Cluster
  readonly invite: string
  readonly mixnet: { readonly kind: 'local'; readonly apiUrl: string }
  readonly browser: Browser
  /** Serves the chat page for this cluster. */
  readonly site: SiteServer
  /** The browser's camera shows the JPEG picture in this file. */
  readonly cameraFile: string
  /** Registers library users, who run in this process. */
  register<const Name extends string>(...names: Name[]): Promise<Record<Name, Rookery>>
}

export type Story = (t: Test, stage: Stage) => Promise<void>

/** A tenth of the default, as in `startCluster`. */
const receiptDelayMs = 60_000

/** Runs each story as a subtest, with its key as the title. */
export async function runStories(
  t: Test,
  { nodes = 1, dashboard = false }: { readonly nodes?: number; readonly dashboard?: boolean },
  stories: Readonly<Record<string, Story>>,
): Promise<void> {
  const folder = temporaryFolder('rookery-stage-')
  t.teardown(() => folder.remove())
  const cluster = await Cluster.open({
    directory: join(folder.path, 'cluster'),
    wishes: { members: nodes },
    founding: { admissionBits: 1 },
    meanDelayMs: 0,
    signal: new AbortController().signal,
    onEvent: () => {},
    dashboard,
  })
  t.teardown(() => cluster.close())
  await cluster.startAll()
  const { invite = '' } = cluster
  const mixnet = { kind: 'local', apiUrl: cluster.mixnet.apiUrl } as const
  const files = loadSiteFiles({ invite, mixnet })
  const cameraFile = join(folder.path, 'camera.mjpeg')
  const browser = await launchBrowser(
    t,
    '--use-fake-device-for-media-stream',
    '--use-fake-ui-for-media-stream',
    `--use-file-for-fake-video-capture=${cameraFile}`,
  )

  for (const [title, story] of Object.entries(stories)) {
    // A story that failed may have left a node stopped.
    await cluster.startAll()
    await t.test(title, async (t) => {
      const site = await serveSite(files, { port: 0 })
      t.teardown(() => site.close())
      t.teardown(() => closeContexts(browser))
      const registerOne = async (name: string) => {
        const user = await openRookery({ invite, mixnet, memory: true, receiptDelayMs })
        t.teardown(() => user.close())
        const { homes } = await user.register(name)
        const missing = homes.find(({ isSupplied }) => isSupplied !== true)
        if (missing) throw new Error(`${name} is unreachable: ${missing.reason ?? missing.state}`)
        return [name, user] as const
      }
      const register = async <Name extends string>(...names: Name[]) =>
        Object.fromEntries(await Promise.all(names.map(registerOne))) as Record<Name, Rookery>
      await story(t, { cluster, invite, mixnet, browser, site, cameraFile, register })
    })
  }
}

/** Runs stories that start their own networks, and share only the browser. */
export async function runBrowserStories(
  t: Test,
  stories: Readonly<Record<string, (t: Test, browser: Browser) => Promise<void>>>,
): Promise<void> {
  const browser = await launchBrowser(t)
  for (const [title, story] of Object.entries(stories)) {
    await t.test(title, (t) => story(t, browser).finally(() => closeContexts(browser)))
  }
}

async function launchBrowser(t: Test, ...args: readonly string[]): Promise<Browser> {
  const browser = await chromium.launch(launchOptions(...args))
  t.teardown(() => browser.close())
  return browser
}

async function closeContexts(browser: Browser): Promise<void> {
  await Promise.all(browser.contexts().map((context) => context.close()))
}
