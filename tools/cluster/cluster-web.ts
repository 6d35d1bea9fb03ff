/**
 * Serves a cluster's chat page. It uses the same port at every start, because browsers keep separate storage, and so
 * separate names, for each port.
 */
import { PortError, type SiteServer, serveSite } from '../../client/web/serve-site.js'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { type ClusterPaths, formatPathForShell } from './cluster-plan.js'
import { loadOrAllocatePort } from './free-ports.js'

export interface ClusterWebOptions {
  readonly invite: string
  readonly mixnetKind: 'nym' | 'local'
  /** The base URLs of nym-api. They are interchangeable. */
  readonly apiUrls: readonly string[]
  /** Called with the reason if the page cannot be served. */
  readonly tell: (reason: string) => void
}

/**
 * Starts the page's web server.
 * @returns the server, or undefined if its port cannot be used. The cluster then runs without the page.
 */
export async function serveClusterWeb(
  { webPort: file }: ClusterPaths,
  { invite, mixnetKind, apiUrls, tell: onProblem }: ClusterWebOptions,
): Promise<SiteServer | undefined> {
  const files = loadSiteFiles({ invite, mixnet: { kind: mixnetKind, apiUrl: apiUrls } })
  try {
    return await serveSite(files, { port: await loadOrAllocatePort(file) })
  } catch (error) {
    if (!(error instanceof PortError)) throw error
    const advice = `To use another port, delete ${formatPathForShell(file)} and restart the cluster.`
    onProblem(`The chat page is not served. ${error.message} ${advice}`)
    return undefined
  }
}
