/** A newcomer opens a link to a successor of the federation, reviews it, and registers only after accepting it. */
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { serveSite } from '../../../client/web/serve-site.js'
import { loadSiteFiles } from '../../../client/web/site-files.js'
import { recoverDirectories } from '../../node/support/recovery.js'
import { accessibilityFaults } from '../accessibility.js'
import { ChatUser } from '../chat-user.js'
import type { Stage } from '../stage.js'

export async function joinSuccessor(t: Test, { browser, cluster, mixnet }: Stage): Promise<void> {
  const directory = cluster.paths.node('node-1')
  await cluster.node('node-1').stop()
  // A recovery that no voting key has signed is a successor.
  for (const file of readdirSync(directory).filter((one) => /^voting-\d+\.key$/.test(one))) {
    rmSync(join(directory, file))
  }
  const { fingerprint } = await recoverDirectories([directory])
  await cluster.startNode('node-1')
  const site = await serveSite(loadSiteFiles({ mixnet }), { port: 0 })
  t.teardown(() => site.close())

  const nina = await ChatUser.open(browser, `${site.url}#${cluster.node('node-1').ready?.invite}`)
  await nina.see('Your invite is for a successor')
  await nina.button('Review')
  const dialog = nina.page.getByRole('dialog', { name: 'Trust this successor?' })
  await dialog.getByText(fingerprint).waitFor()
  await dialog.getByText('signed from a backup').waitFor()
  t.strictSame(await accessibilityFaults(nina.page), [])
  await nina.button('It matches: accept')
  await dialog.waitFor({ state: 'detached' })
  await nina.register('nina')
  t.strictSame(nina.faults, [])
}
