/** Tests that a server's page and invite file follow the node's invite. */
import t from 'tap'
import { dataPaths } from '../../node/keys/data-directory.js'
import { createLoggers } from '../../node/loggers.js'
import { listenOnOperatorSocket } from '../../node/operator/server.js'
import { publishInvite } from '../../tools/server/published-invite.js'
import { createCurrentSite } from '../../tools/server/site.js'
import { emptyServer } from './support.js'

t.test('the site has the current invite, and keeps it while the node is stopped', async (t) => {
  const { folders } = emptyServer(t)
  const site = createCurrentSite({}, folders)
  const served = async () => {
    await publishInvite(folders)
    site.refresh()
    return ['.well-known/rookery-invite', 'configuration.json'].map((path) => {
      const file = site.files.get(path)
      return file && Buffer.from(file.content).toString()
    })
  }
  const filesWith = (invite: string) => [
    `${invite}\n`,
    `${JSON.stringify({ invite, mixnet: { kind: 'nym' } })}\n`,
  ]
  await served()
  t.equal(site.files.size, 0, 'there is no page without an invite')

  let invite = 'rookery:first'
  const stopNode = await listenOnOperatorSocket({
    path: dataPaths(folders.data).operatorSocket,
    answers: new Map([['invite', { kind: 'json', answer: () => ({ invite }) }]]),
    log: createLoggers('silent', { write: () => {} }).operator,
  })
  try {
    t.strictSame(await served(), filesWith('rookery:first'))
    t.equal(await publishInvite(folders), false, 'an unchanged invite is not written again')
    invite = 'rookery:second'
    t.strictSame(await served(), filesWith('rookery:second'))
  } finally {
    await stopNode()
  }
  t.strictSame(await served(), filesWith('rookery:second'))
})
