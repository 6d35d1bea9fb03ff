/** Tests the commands' output for suspended names and for the labels of members. */

import t from 'tap'
import { openConversationView } from '../../client/tui/conversation-view.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { issueOrder } from '../node/support/operators.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { until } from '../support/until.js'
import { callsOf } from './calls-of.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

t.test('commands explain a suspension, and work again after a lift', async (t) => {
  const place = await fourMembers(t, Date.now, () => ({ reportsTo: 'ann' }))
  const nodes = [0, 1, 2, 3].map(place.at)
  const [ann, eve] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'eve')]
  await ann.run('register', 'ann')
  await eve.run('register', 'eve')
  await until(() => nodes.every((node) => node.status().certificates === 2))
  const key = bytesToHex(place.at(1).nodeKey)
  await issueOrder(nodes, ['label', key, 'Olga', '--contact', 'olga@example.org'])
  await issueOrder(nodes, ['suspend', 'eve', '--reason', 'offensive-name'])

  const found = JSON.parse((await ann.run('lookup', 'eve', '--json')).stdout)
  matches(t, found, {
    ok: true,
    status: 'held',
    suspension: { reason: 'offensive-name', since: /^20/ },
  })
  const why = `suspended by the operators since ${found.suspension.since} (reason: offensive name).`
  t.ok((await ann.run('lookup', 'eve')).stdout.endsWith(`'eve' is ${why}\n`))
  matches(t, await ann.run('send', 'eve', 'hello'), { exitCode: 1, stderr: /have suspended 'eve'/ })

  const olga = `${key.slice(0, 16)}… Olga`
  const first = await eve.run('inbox')
  t.equal(first.exitCode, 1)
  t.ok(first.stderr.includes(`Your name 'eve' is ${why}\n`), first.stderr)
  t.ok(first.stderr.includes(`\n  ${olga}: olga@example.org\n  'ann', from a name`), first.stderr)
  const second = await eve.run('inbox', '--json')
  t.strictSame(JSON.parse(second.stdout).suspension, found.suspension)
  t.strictSame(
    [...first.asked, ...second.asked].filter(({ kind }) => kind === 'login'),
    [],
  )
  matches(t, await eve.run('login'), { exitCode: 1, stderr: /To ask about it/ })

  const listed = await ann.run('nodes')
  t.match(listed.stdout, new RegExp(`node +${olga}\ncontact +olga@example.org\n`))
  t.match(listed.stdout, /epoch +0, \d registrations?\n/)

  await issueOrder(nodes, ['lift', 'eve'])
  matches(t, await ann.run('send', 'eve', 'hello'), { exitCode: 0 })
  matches(t, await eve.run('inbox'), { exitCode: 0, stdout: /hello/ })
})

t.test('the terminal chat explains a suspension to both sides, and its end', async (t) => {
  const { node, register } = await startMemoryFederation(t)
  const [ann, eve] = [await register('ann'), await register('eve')]
  await ann.send('eve', 'hello')
  await issueOrder([node], ['suspend', 'eve', '--reason', 'spam'])
  await Promise.all([ann.lookup('eve'), eve.lookup('eve')])
  const [anns, eves] = [
    await openConversationView(callsOf(ann), '@eve'),
    await openConversationView(callsOf(eve), '@ann'),
  ]
  t.teardown(() => Promise.all([anns.close(), eves.close()]))
  const untilShown = ({ port }: typeof anns, pattern: RegExp) =>
    until(() => port.view().items.some(({ text }) => pattern.test(text)), String(pattern))
  await untilShown(anns, /^eve is suspended by the operators since .* \(reason: spam\)/)
  await untilShown(eves, /^Your name 'eve' is suspended .*\n.*\nTo ask about it/)
  t.equal(eves.port.view().status, 'your name is suspended')

  await issueOrder([node], ['lift', 'eve'])
  await Promise.all([ann.lookup('eve'), eve.fetch()])
  await untilShown(anns, /^The suspension of eve was lifted/)
  await untilShown(eves, /^The suspension of your name was lifted/)
  t.equal(eves.port.view().status, 'online')
})
