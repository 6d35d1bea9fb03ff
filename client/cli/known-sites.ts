/** Pins the federation of each web site that has supplied an invite, as SSH does with the keys of hosts. */
import { appendFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { ClientError, type FederationInvite } from '../library/helpers.js'
import { readTextFile } from '../platform/files/text-file.js'
import { knownSitesBytesMax } from './limits.js'

/**
 * Records a site's federation on first use. It is a file beside the database, which another process may have open.
 * @param invite Its recovery is pinned too, because an invite vouches for the members after a recovery.
 * @throws ClientError `key-changed` if the site has named another federation before
 */
export function pinSiteFederation(
  folder: string,
  site: URL,
  { federationId, recoveryId }: Pick<FederationInvite, 'federationId' | 'recoveryId'>,
): void {
  const path = join(folder, 'known-sites')
  const pin = [federationId, ...(recoveryId ? [recoveryId] : [])].map(bytesToHex).join('/')
  const text = existsSync(path)
    ? readTextFile(path, { what: path, bytesMax: knownSitesBytesMax })
    : ''
  const known = text
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([href]) => href === site.href)
  if (known === undefined) {
    const lineBreak = /[^\n]$/.test(text) ? '\n' : ''
    appendFileSync(path, `${lineBreak}${site.href} ${pin}\n`, { mode: 0o600 })
  } else if (known[1] !== pin) {
    const sentence = `${site.host} names another federation or recovery than before. If its operators confirm that, delete its line in ${path}`
    throw new ClientError('key-changed', sentence)
  }
}
