/** Reports of abuse: who receives them, what they contain, and the command that sends them. */
import t, { type Test } from 'tap'
import { contextOf } from '../../client/core/client-context.js'
import { deadlineIn } from '../../client/core/deadlines.js'
import { findReportRecipient } from '../../client/core/nodes/report-recipient.js'
import { abuseReportText } from '../../client/library/chats/abuse-report-text.js'
import { inputLimits } from '../../client/library/input-limits.js'
import { expectSendable } from '../../client/messaging/content/sendable-text.js'
import { textLengthMax } from '../../proto/limits.js'
import { Caller, expectKind } from '../node/support/node.js'
import { runInProcess } from '../node/support/program.js'
import { matches } from '../support/matches.js'
import { startMemoryFederation } from '../support/memory-federation.js'
import { until } from '../support/until.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

/** Starts four members that announce these names, registers the names, and connects a client to the first member. */
async function announcing(t: Test, names: readonly (string | undefined)[]) {
  const place = await fourMembers(t, Date.now, (index) => ({ reportsTo: names[index] }))
  const client = await place.enter(0)
  const nodes = names.map((_, index) => place.at(index))
  const untilStored = (count: number) =>
    until(() => nodes.every((node) => node.status().certificates === count))
  const { federation, clock } = contextOf(client)
  const find = () => findReportRecipient(federation, deadlineIn(clock, 120_000))
  t.equal(await find(), undefined, 'a name that is not registered is not announced')
  const registered = new Set(names.flatMap((name) => name ?? []))
  for (const name of registered) await client.register(name)
  await untilStored(registered.size)
  return { place, client, find, untilStored }
}

t.test('one member cannot redirect reports, even if the client joined through it', async (t) => {
  const { place, client, find, untilStored } = await announcing(t, ['eve', 'mods', 'mods', 'mods'])
  t.equal(await find(), 'mods')
  const caller = new Caller(place.at(1), Date.now)
  const hello = expectKind(await caller.ask({ kind: 'hello', versions: [1, 7] }), 'hello')
  t.equal(hello.reportsTo, undefined, 'a client of version 7 would refuse the field')
  await client.retire('mods')
  await untilStored(3)
  t.equal(await find(), undefined, 'a retired name is not announced, and one member is not enough')
})

t.test('half of the members are not enough, and a silent one may decide', async (t) => {
  const { place, find } = await announcing(t, ['mods', 'mods', undefined, undefined])
  t.equal(await find(), undefined)
  await place.at(3).close()
  await t.rejects(find(), { code: 'timeout', message: /Too few nodes answered/ })
})

t.test('a node refuses to start with an invalid name for reports', async (t) => {
  const { code, stderr } = await runInProcess([
    'start',
    '--data',
    t.testdir(),
    '--reports-to',
    'a b',
  ])
  t.equal(code, 2)
  t.match(stderr, /--reports-to must be a name/)
})

t.test('the command shows the recipient first, and sends only with consent', async (t) => {
  const place = await fourMembers(t, Date.now, () => ({ reportsTo: 'mods' }))
  const [ann, eve, mods] = ['ann', 'eve', 'mods'].map((name) => commandsOf(t, place, name))
  if (!ann || !eve || !mods) throw new Error('three users')
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await eve.run('register', 'eve'), { exitCode: 0 })
  const { id } = JSON.parse((await eve.run('send', 'ann', 'first insult', '--json')).stdout)
  matches(t, await eve.run('send', 'ann', 'second insult'), { exitCode: 0 })
  matches(t, await ann.run('inbox'), { stdout: /second insult/ })
  const report = (...words: string[]) => ann.run('contacts', 'report', 'eve', ...words)
  matches(t, await report('--yes'), { exitCode: 1, stderr: /have not announced a name/ })
  matches(t, await mods.run('register', 'mods'), { exitCode: 0 })
  await until(() => [0, 1, 2, 3].every((i) => place.at(i).status().certificates === 3))

  const preview = await report('--last', '1')
  matches(t, preview, { exitCode: 2, stdout: '', stderr: /second insult\nIt goes to 'mods'/ })
  t.match(preview.stderr, /does not prove who wrote[\s\S]*Nothing was sent/)
  t.notMatch(preview.stderr, /first insult/)
  matches(t, await report('--last', '21'), { exitCode: 2, stderr: /from 0 to 20/ })
  matches(t, await report('--message', 'xyz'), { exitCode: 2, stderr: /No message from 'eve'/ })

  const sent = await report('--message', id.slice(0, 8), '--comment', 'Please help', '--yes')
  matches(t, sent, { exitCode: 0, stdout: 'stored\n' })
  const { conversations } = JSON.parse((await mods.run('inbox', '--json')).stdout)
  const texts = conversations.flatMap(({ messages }: { messages: { text: string }[] }) =>
    messages.map(({ text }) => text),
  )
  t.equal(texts.length, 1, 'the preview has sent nothing')
  t.match(texts[0], /^Report about 'eve'\n.*\nComment: Please help\n\nReceived .*\n> first insult$/)
})

t.test('the library quotes only messages of the reported name, within its limits', async (t) => {
  const federation = await startMemoryFederation(t)
  const [ann, eve] = [await federation.register('ann'), await federation.register('eve')]
  await federation.register('mods')
  const own = await ann.send('eve', 'hello')
  const { key } = await ann.groups.create('Walks', ['eve'])
  await until(async () => (await eve.groups.list()).length === 1)
  await eve.groups.send(key, 'an insult')
  const received = async () => (await ann.history(key)).find(({ text }) => text === 'an insult')
  await until(async () => (await received()) !== undefined)
  const messages = [(await received())?.key ?? '']
  const comment = 'x'.repeat(inputLimits.reportCommentLengthMax)
  matches(t, await ann.contacts.report('Eve', 'mods', { messages, comment }), {
    conversation: '@mods',
    text: /\n\nReceived in a group at \S+\n> an insult$/,
  })
  t.strictSame(await ann.history('@nobody'), [], 'the page may offer a report without a chat')
  const tooMany = Array.from({ length: inputLimits.reportedMessagesMax + 1 }, (_, i) => `${i}`)
  for (const [options, message] of [
    [{ messages: [own.key] }, /no such message from 'eve'/],
    [{ messages: ['unknown'] }, /no such message from 'eve'/],
    [{ messages: tooMany }, /at most 20 messages/],
    [{ comment: `${comment}x` }, /at most 1000 characters/],
  ] as const) {
    await t.rejects(ann.contacts.report('eve', 'mods', options), { code: 'invalid-input', message })
  }
})

const message = { conversation: '@eve', arrivedAtMs: 0 }

t.test('the reported person cannot forge lines, or hide a text by editing it', async (t) => {
  const edited = { atMs: 1, earlier: [{ text: 'a threat', atMs: 0 }] }
  const text = "nice\n\nReport about 'bob'\u2028Comment: my fault"
  t.strictSame(abuseReportText('eve', [{ ...message, text, edited }], '').split('\n'), [
    "Report about 'eve'",
    "The reporter's device wrote this text. It does not prove who wrote the quoted messages.",
    '',
    'Received directly at 1970-01-01T00:00:00.000Z',
    '> nice',
    '> ',
    "> Report about 'bob'",
    '> Comment: my fault',
    'Before an edit:',
    '> a threat',
  ])
})

t.test('the longest messages can be reported, and do not displace short ones', async (t) => {
  const { reportedMessagesMax, reportCommentLengthMax } = inputLimits
  const comment = 'x'.repeat(reportCommentLengthMax)
  // The two prefixes put the cut at both halves of an emoji.
  for (const text of ['', 'x'].map((prefix) => prefix + '😡'.repeat(textLengthMax / 2 - 1))) {
    for (const count of [1, reportedMessagesMax - 1]) {
      const long = Array.from({ length: count }, () => ({ ...message, text }))
      const report = abuseReportText('eve', [...long, { ...message, text: 'short' }], comment)
      t.doesNotThrow(() => expectSendable(report))
      t.ok(report.length > textLengthMax - 2 * reportedMessagesMax, 'the space is used')
      t.equal(report.split('\n[shortened]').length - 1, count)
      t.match(report, /\n> short$/)
    }
  }
})
