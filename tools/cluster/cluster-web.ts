/** The chat page of a cluster. A browser keeps names for each port apart, so the page has the same one at every start. */
import { PortError, type SiteServer, serveSite } from '../../client/web/serve-site.js'
import { readSite } from '../../client/web/site-files.js'
import { type ClusterPaths, shownPath } from './cluster-plan.js'
import { keptPort } from './free-ports.js'

export interface ClusterWebOptions {
  readonly invite: string
  readonly mixnetKind: 'nym' | 'local'
  /** Of nym-api, each as good as the others. */
  readonly apiUrls: readonly string[]
  /** Told why it is not served. */
  readonly tell: (sentence: string) => void
}

/** @returns undefined: it is not served, and a cluster does without */
export async function serveClusterWeb(
  { webPort: file }: ClusterPaths,
  { invite, mixnetKind, apiUrls, tell }: ClusterWebOptions,
): Promise<SiteServer | undefined> {
  const files = readSite({ invite, mixnet: { kind: mixnetKind, apiUrl: apiUrls } })
  try {
    return await serveSite(files, { port: await keptPort(file) })
  } catch (error) {
    if (!(error instanceof PortError)) throw error
    const way = `To use another port, delete ${shownPath(file)} and restart the cluster.`
    tell(`The chat page is not served. ${error.message} ${way}`)
    return undefined
  }
}
