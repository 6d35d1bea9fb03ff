/** The web site behind Caddy: the chat page and the invite file, both with the invite that was published last. */
import { createHash } from 'node:crypto'
import type { Environment } from '../../client/platform/files/environment.js'
import type { SiteMixnet } from '../../client/web/policies.js'
import { loadSiteFiles, type SiteFile } from '../../client/web/site-files.js'
import { parseCliOptions } from '../../node/cli/options.js'
import { inviteFilePath } from '../../proto/invites/invite.js'
import { readPublishedInvite } from './published-invite.js'
import type { ServerFolders } from './settings.js'

export interface CurrentSite {
  /** The files to serve. The map is empty until an invite has been published. */
  readonly files: ReadonlyMap<string, SiteFile>
  /** Updates `files` if another invite has been published. */
  refresh(): void
}

/**
 * Creates the site for the node's mixnet.
 * @throws UsageError for a wrong setting of the mixnet
 */
export function createCurrentSite(environment: Environment, folders: ServerFolders): CurrentSite {
  const mixnet = readSiteMixnet(environment)
  const files = new Map<string, SiteFile>()
  let served: string | undefined
  return {
    files,
    refresh() {
      const invite = readPublishedInvite(folders)
      if (invite === undefined || invite === served) return
      for (const [path, file] of loadSiteFiles({ invite, mixnet })) files.set(path, file)
      files.set(inviteFilePath.slice(1), plainTextFile(`${invite}\n`))
      served = invite
    },
  }
}

function readSiteMixnet(environment: Environment): SiteMixnet {
  const options = parseCliOptions({}, environment)
  const apiUrl = options.list('mixnet-api')
  return {
    kind: options.get('mixnet') === 'local' ? 'local' : 'nym',
    ...(apiUrl !== undefined && { apiUrl }),
  }
}

function plainTextFile(text: string): SiteFile {
  return {
    content: Buffer.from(text),
    type: 'text/plain; charset=utf-8',
    policy: "default-src 'none'",
    sha256: createHash('sha256').update(text).digest('hex'),
  }
}
