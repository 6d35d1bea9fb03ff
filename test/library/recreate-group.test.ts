/** Tests that the reason which a user gives for recreating a group has no effect on the protocol. */
import t from 'tap'
import { sequencerGoneReason } from '../../client/messaging/legacy/recreation-reasons.js'
import { startMemoryFederation } from '../support/memory-federation.js'

t.test('the sentence that marks an automatic successor starts a new chat too', async (t) => {
  const federation = await startMemoryFederation(t)
  const ann = await federation.register('ann')
  await federation.register('ben')
  const { key } = await ann.groups.create('Walk', ['ben'])
  await ann.groups.send(key, 'Before')
  const next = await ann.groups.recreate(key, sequencerGoneReason)
  const history = await ann.history(next.key)
  t.strictSame(
    history.filter(({ kind }) => kind === 'text'),
    [],
  )
})
