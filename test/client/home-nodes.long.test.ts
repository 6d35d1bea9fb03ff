/**
 * Tests the home nodes of a name through the commands of two new users: where messages wait, and what happens if a node
 * is dead.
 */
import { join } from 'node:path'
import t from 'tap'
import { type CommandContext, createCommandContext } from '../../client/cli/command-context.js'
import { type ExitCode, exitCodeOf } from '../../client/cli/exit-codes.js'
import {
  runAddHomeNodes,
  runMoveHomeNode,
  runRemoveHomeNode,
  showHomeNodes,
} from '../../client/cli/messaging/home-nodes.js'
import { runInboxCommand } from '../../client/cli/messaging/inbox.js'
import { runSendCommand } from '../../client/cli/messaging/send.js'
import { runNameAction } from '../../client/cli/name-commands.js'
import { serveHomeToOtherProcesses } from '../../client/cli/share-home.js'
import { createRookery } from '../../client/library/create-rookery.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { createListeners } from '../../client/library/listeners.js'
import { createActiveNames } from '../../client/library/messenger/active-names.js'
import type { HomeState } from '../../client/messaging/mail/mail.js'
import { toReportableFailure } from '../../client/rpc/failures.js'
import { openHome } from '../../client/store/home.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { scryptCost } from '../support/cheap-home.js'
import { containing, matches } from '../support/matches.js'
import { fourMembers } from './four-members.js'
import { temporaryFolder } from './local-federation.js'
import { fastRetransmission } from './rig.js'

type Place = Awaited<ReturnType<typeof fourMembers>>

interface Ended {
  readonly exitCode: ExitCode | undefined
  /** The JSON object on stdout. */
  readonly answer: Readonly<Record<string, unknown>>
  readonly stderr: string
}

interface Somebody {
  /** Runs one command with `--json` in this user's data directory. */
  run(command: (running: CommandContext) => Promise<ExitCode>): Promise<Ended>
}

interface CleanUp {
  teardown(run: () => unknown): void
}

async function somebody(t: CleanUp, place: Place, name: string): Promise<Somebody> {
  const folder = temporaryFolder(`rookery-${name}-`)
  t.teardown(folder.remove)
  const home = openHome({
    folder: join(folder.path, 'home'),
    create: true,
    passphrase: async () => name,
    scryptCost,
  })
  t.teardown(() => home.close())
  const mixnet = JSON.stringify({ kind: 'local', apiUrl: 'http://127.0.0.1:9/api' })
  home.saveSettings({ invite: place.at(0).invite, mixnet })
  const patience = { ...fastRetransmission, doubtMsMin: 1_000 }
  const client = await place.enter(0, { keys: home.keys, memory: home.memory, patience })
  return {
    async run(command) {
      let stdout = ''
      let stderr = ''
      // Each command opens its own messenger, and closes it at the end.
      const options = { timeoutMs: 60_000, receiptDelayMs: 0 }
      const { federationId } = client
      const speakers = createActiveNames({ place: home, client, federationId, options })
      const opened = { home, client, connectMs: 0, ...speakers }
      const surroundings = {
        signal: new AbortController().signal,
        version: 'test',
        terminal: {
          folder: home.folder,
          screen: undefined,
          readAll: async () => '',
          passphrase: async () => name,
          written: async () => {},
          write: (text: string) => {
            stdout += text
          },
          feedback: {
            isTTY: false,
            write: (text: string) => {
              stderr += text
            },
          },
        },
      }
      const global = { home: home.folder, json: true, verbose: false, ...options }
      const running = createCommandContext(global, surroundings)
      const shared = await serveHomeToOtherProcesses(running, { opened, holder: 'the test' })
      const answer = () => JSON.parse(stdout || '{}')
      try {
        const exitCode = await command(running)
        return { exitCode, answer: answer(), stderr }
      } catch (error) {
        const failure = toReportableFailure(error)
        if (failure === undefined) throw error
        return { exitCode: exitCodeOf(error), answer: answer(), stderr: stderr + failure.message }
      } finally {
        await shared.close()
        await opened.close()
      }
    },
  }
}

const register = (name: string) => (running: CommandContext) =>
  runNameAction(running, 'register', name)
const say = (to: string, text: string) => (running: CommandContext) =>
  runSendCommand(running, { as: undefined, group: undefined, words: [to, text], wait: 'stored' })
const look = (running: CommandContext) =>
  runInboxCommand(running, {
    as: undefined,
    name: undefined,
    group: undefined,
    limit: undefined,
    all: false,
    watch: false,
  })
const mine = { as: undefined, yes: false }
const sure = { as: undefined, yes: true }

function textsOf({ answer }: Ended): string[] {
  const { conversations } = answer as { conversations: { messages: { text: string }[] }[] }
  return conversations.flatMap(({ messages }) => messages.map(({ text }) => text))
}

function nodesOf({ answer }: Ended): string[] {
  return (answer as { homes: { node: string }[] }).homes.map(({ node }) => node)
}

t.test('a newly registered name is reachable at three home nodes', async (t) => {
  const place = await fourMembers(t)
  const [ann, jon] = [await somebody(t, place, 'ann'), await somebody(t, place, 'jon')]
  for (const [one, name] of [
    [ann, 'ann'],
    [jon, 'jon'],
  ] as const) {
    const registered = await one.run(register(name))
    matches(t, registered, { exitCode: 0, answer: { ok: true, homeNodes: { length: 3 } } })
    matches(t, registered.stderr, containing(`'${name}' can receive messages now.`))
  }
  matches(t, await ann.run(say('jon', 'hello')), { exitCode: 0, answer: { state: 'stored' } })
  t.strictSame(textsOf(await jon.run(look)), ['hello'])
  matches(t, await jon.run(say('ann', 'hello ann')), { exitCode: 0 })
  t.strictSame(textsOf(await ann.run(look)), ['hello ann'])
})

t.test('home nodes are shown, added, removed and moved without losing messages', async (t) => {
  const place = await fourMembers(t)
  const [ann, jon] = [await somebody(t, place, 'ann'), await somebody(t, place, 'jon')]
  await ann.run(register('ann'))
  await jon.run(register('jon'))
  const shown = await jon.run((running) => showHomeNodes(running, mine))
  matches(t, shown, {
    exitCode: 0,
    answer: { name: 'jon', homes: Array(3).fill({ answers: true }) },
  })
  const [first = '', second = '', third = ''] = nodesOf(shown)
  const all = [0, 1, 2, 3].map((i) => bytesToHex(place.at(i).nodeKey))
  const other = all.find((key) => !nodesOf(shown).includes(key)) ?? ''

  const refused: [command: (running: CommandContext) => Promise<ExitCode>, stderr: RegExp][] = [
    [(running) => runAddHomeNodes(running, [], mine), /at most 3 home nodes/],
    [(running) => runAddHomeNodes(running, [other], mine), /at most 3 home nodes/],
    [(running) => runRemoveHomeNode(running, other, mine), /No node '.*' found\. To see yours/],
    [(running) => runRemoveHomeNode(running, 'abc', mine), /No node 'abc' found/],
    [
      (running) => runMoveHomeNode(running, first, second, mine),
      /is already one of your home nodes/,
    ],
    [(running) => runMoveHomeNode(running, first, 'nowhere', mine), /No node 'nowhere' found/],
  ]
  for (const [command, stderr] of refused) {
    matches(t, await jon.run(command), { exitCode: 2, stderr })
  }
  t.strictSame(nodesOf(await jon.run((running) => showHomeNodes(running, mine))), [
    first,
    second,
    third,
  ])

  // This message waits at the first home node, which is removed next.
  matches(t, await ann.run(say('jon', 'before')), { exitCode: 0, answer: { state: 'stored' } })
  const short = `${first.slice(0, 16)}…`
  matches(t, await jon.run((running) => runRemoveHomeNode(running, short, mine)), {
    exitCode: 0,
    answer: { changed: true },
  })
  t.strictSame(textsOf(await jon.run(look)), ['before'])
  const added = await jon.run((running) => runAddHomeNodes(running, [other], mine))
  t.strictSame(nodesOf(added), [second, third, other])
  const moved = await jon.run((running) => runMoveHomeNode(running, second, undefined, mine))
  t.strictSame(nodesOf(moved), [first, third, other], 'the only one that is left was drawn')
  matches(t, await ann.run(say('jon', 'after')), { exitCode: 0 })
  t.strictSame(textsOf(await jon.run(look)), ['after'])

  const [address = ''] = parseInvite(place.at(all.indexOf(third)).invite).addresses
  for (const node of [`${all.indexOf(first)}`, address]) {
    matches(t, await jon.run((running) => runRemoveHomeNode(running, node, mine)), { exitCode: 0 })
  }
  matches(t, await jon.run((running) => runRemoveHomeNode(running, other, mine)), {
    exitCode: 2,
    stderr: /your only home node\. Add another one first: rookery home add/,
  })
  const again = await jon.run((running) => runAddHomeNodes(running, [], mine))
  t.equal(nodesOf(again).length, 3, 'as many as there may be')
  matches(t, await ann.run(say('jon', 'in the end')), { exitCode: 0 })
  t.strictSame(textsOf(await jon.run(look)), ['in the end'])
})

t.test("the library's homeNodes calls take the same precautions", async (t) => {
  const place = await fourMembers(t)
  const ann = await somebody(t, place, 'ann')
  await ann.run(register('ann'))
  const own = createInMemoryStorage()
  const patience = { ...fastRetransmission, doubtMsMin: 1_000 }
  const client = await place.enter(0, { keys: own.keys, memory: own.memory, patience })
  const { federationId } = client
  const listeners = createListeners(undefined)
  const jon = await createRookery({ place: own, client, federationId, options: {}, listeners })
  t.teardown(() => jon.close())
  const { homeNodes } = jon
  await t.rejects(homeNodes.list(), { code: 'no-name' })
  await jon.register('jon')
  const listed = await homeNodes.list()
  matches(t, listed, [{ answers: true }, { answers: true }, { answers: true }])
  const [first, second, third] = listed.map(({ node }) => node)
  const other = [0, 1, 2, 3]
    .map((i) => place.at(i).nodeKey)
    .find((key) => listed.every(({ node }) => !equalBytes(node, key)))
  if (!first || !second || !third || !other) throw new Error('Three of four are listed.')
  const nodesNow = async () => (await homeNodes.list()).map(({ node }) => node)

  const invalid = { code: 'invalid-input' }
  await t.rejects(homeNodes.add(), { ...invalid, message: /at most 3/ })
  await t.rejects(homeNodes.remove(other), { ...invalid, message: /not one of your home nodes/ })
  await t.rejects(homeNodes.move(first, { to: second }), { ...invalid, message: /already/ })
  const stranger = new Uint8Array(32)
  await t.rejects(homeNodes.move(first, { to: stranger }), { ...invalid, message: /not a member/ })
  const live = { state: 'live', isSupplied: true }
  matches(t, await homeNodes.remove(first), [live, live])
  matches(t, await homeNodes.add({ nodes: [other] }), [live, live, live])
  t.strictSame(await nodesNow(), [second, third, other])
  matches(t, await homeNodes.move(second), [live, live, live])
  t.strictSame(await nodesNow(), [first, third, other], 'the only one that is left was drawn')

  await [0, 1, 2, 3]
    .map(place.at)
    .find(({ nodeKey }) => equalBytes(nodeKey, third))
    ?.close()
  await t.rejects(homeNodes.remove(third), { code: 'timeout', message: /would be lost/ })
  t.strictSame(await nodesNow(), [first, third, other])
  const asked: Uint8Array[] = []
  const leaveSilent = ({ node }: HomeState) => asked.push(node) > 0
  matches(t, await homeNodes.remove(third, { leaveSilent }), [live, live])
  t.strictSame(asked, [third])
  matches(t, await ann.run(say('jon', 'hello')), { exitCode: 0 })
  for await (const { text } of jon.messages()) {
    t.equal(text, 'hello')
    break
  }
})

t.test('messaging continues with a dead home node, which its owner can remove', async (t) => {
  const place = await fourMembers(t)
  const [ann, jon] = [await somebody(t, place, 'ann'), await somebody(t, place, 'jon')]
  await ann.run(register('ann'))
  const registered = await jon.run(register('jon'))
  const [dead = ''] = registered.answer.homeNodes as string[]
  await [0, 1, 2, 3]
    .map(place.at)
    .find(({ nodeKey }) => bytesToHex(nodeKey) === dead)
    ?.close()

  matches(t, await ann.run(say('jon', 'first')), { exitCode: 0, answer: { state: 'stored' } })
  const inbox = await jon.run(look)
  t.strictSame(textsOf(inbox), ['first'])
  t.match(inbox.stderr, /1 of 3 home nodes did not answer.*rookery home move NODE/s)
  const shown = await jon.run((running) => showHomeNodes(running, mine))
  matches(t, shown, {
    exitCode: 0,
    answer: { homes: [{ node: dead, answers: false }, { answers: true }, { answers: true }] },
  })
  const left = await jon.run((running) => runRemoveHomeNode(running, dead, mine))
  matches(t, left, { exitCode: 5, stderr: /would be lost\. Try again later, or .*--yes/ })
  matches(t, await jon.run((running) => runRemoveHomeNode(running, dead, sure)), { exitCode: 0 })
  const again = await jon.run((running) => runAddHomeNodes(running, [], mine))
  t.notOk(nodesOf(again).includes(dead), 'who does not answer is not drawn')
  matches(t, await ann.run(say('jon', 'second')), { exitCode: 0 })
  t.strictSame(textsOf(await jon.run(look)), ['second'])
})
