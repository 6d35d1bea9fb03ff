/**
 * Plants faults for each promise in real clients and nodes, by wrapping their storage and their lists of chats. Each
 * story is played without its fault first.
 */

import type { Conversation } from '../../client/messaging/events.js'
import type { RowChange } from '../../client/messaging/store/message-store.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { MessageStorage } from '../../node/mailboxes/store-message.js'
import type { Device } from '../../tools/year/device.js'
import { createGroup } from '../../tools/year/group-events.js'
import { addDevice } from '../../tools/year/name-events.js'
import { watchMailboxes } from '../../tools/year/promises/mailbox-watch.js'
import { sendFromDevice } from '../../tools/year/send-from-device.js'
import { dayMs, minuteMs, type SimulatedTime } from '../../tools/year/simulated-time.js'
import type { SimulatedUser } from '../../tools/year/simulated-user.js'
import { Simulation } from '../../tools/year/simulation.js'
import { installSpeedUps } from '../../tools/year/speed-ups.js'
import { startSimulatedFederation } from '../../tools/year/town.js'

/** The findings of one story, each as the number of its promise, if any, and its kind. */
export interface StoryResult {
  readonly title: string
  readonly expected: readonly string[]
  readonly withoutFault: readonly string[]
  readonly withFault: readonly string[]
}

interface Fault {
  /** Replaces a row of the history before a device of `name` saves it. */
  readonly saves?: (row: HistoryRow, name: string) => readonly HistoryRow[]
  /** Changes the chats that a device lists. */
  readonly lists?: {
    readonly device: Device
    readonly change: (chat: Conversation) => Conversation | Conversation[]
  }
  /** Returns whether a device of `name` fails to save a change. */
  readonly drops?: (change: RowChange, name: string) => boolean
  /** Returns whether reading a row of the history throws, as a bug would. */
  readonly throwsOnRead?: () => boolean
  /** This device lists all its contacts as blocked. */
  readonly blocksOn?: Device
  /** Nodes confirm the envelopes for this name, but do not store them. */
  readonly losesMailOf?: string
}

interface Story extends Pick<StoryResult, 'title' | 'expected'> {
  readonly fault: Fault
  readonly play: () => Promise<unknown>
}

let planted: Fault = {}

function makeNodesFaulty(): void {
  const { store } = MessageStorage.prototype
  MessageStorage.prototype.store = function (message, options) {
    if (message.recipient !== planted.losesMailOf) return store.call(this, message, options)
    return {
      outcome: { outcome: 'stored', untilMs: options.nowMs + options.retentionMs },
      arrivals: [],
    }
  }
}

/** Wraps the client build that all devices share. */
function makeClientsFaulty({ build }: Device): void {
  const { openInPlace } = build
  const rewrite = (change: RowChange, name: string): readonly RowChange[] =>
    change.table === 'history' && 'put' in change && !change.put.amends && planted.saves
      ? planted.saves(change.put, name).map((put) => ({ table: 'history', put }))
      : [change]
  build.openInPlace = (options) => {
    const { place } = options
    const messages: typeof place.messages = async (name, deviceKey) => {
      const store = await place.messages(name, deviceKey)
      return {
        ...store,
        async get(table, key) {
          if (table === 'history' && planted.throwsOnRead?.()) throw new TypeError('A planted bug.')
          return store.get(table, key)
        },
        commit: (changes) =>
          store.commit(
            changes
              .filter((one) => !planted.drops?.(one, name))
              .flatMap((one) => rewrite(one, name)),
          ),
      }
    }
    return openInPlace({ ...options, place: { ...place, messages } })
  }
}

function makeListsFaulty(device: Device): Promise<void> {
  return device.runInSimulatedTime(async (rookery) => {
    const { list } = rookery.contacts
    rookery.contacts.list = async () =>
      (await list()).map((one) => (planted.blocksOn === device ? { ...one, isBlocked: true } : one))
    const { conversations } = rookery
    rookery.conversations = async () => {
      const all = await conversations()
      return planted.lists?.device === device ? all.flatMap(planted.lists.change) : all
    }
  })
}

function listStories(simulation: Simulation, laptop: Device): readonly Story[] {
  const [alice, bob] = simulation.people as [SimulatedUser, SimulatedUser]
  const { time } = simulation.town
  const write = () => sendFromDevice(simulation, alice, alice.first, 'bob')
  const writeTwo = async () => [await write(), await write()]
  const ignores = (kind: 'edit' | 'deletion'): Story => ({
    title: `a client ignores ${kind}s`,
    expected: ['3 different edits and deletions'],
    fault: {
      saves: (row) => (row.direction === 'in' && (row.versions || row.isDeleted) ? [] : [row]),
    },
    play: async () => {
      await write()
      await time.pass(minuteMs)
      const last = await alice.first.runInSimulatedTime((one) => one.history('@bob', { limit: 1 }))
      for (const message of last) await simulation.updates.updateMessage(alice.first, message, kind)
    },
  })
  let dropped = ''
  let secret = ''
  let isRead = false
  let isWritten = false
  return [
    {
      title: 'a group has a note about a gap that does not exist',
      expected: ['2 too many notes'],
      fault: {
        saves: (row, name) =>
          name === 'bob' && row.note === 'joined'
            ? [row, { ...row, key: `${row.key}0`, note: 'messages-lost', names: undefined }]
            : [row],
      },
      play: () => createGroup(simulation, alice.first, ['bob'], { hasAdmins: false }),
    },
    {
      title: 'a client stores messages twice and in reverse order',
      expected: ['1 stored twice', '1 out of order'],
      fault: {
        saves: (row, name) =>
          name === 'bob'
            ? [row, { ...row, key: `${row.key}0`, place: 2 ** 51 - (row.place ?? 0) }]
            : [row],
      },
      play: writeTwo,
    },
    {
      title: 'a client silently drops a message that it has fetched',
      expected: ['1 not shown after five minutes', '2 gap without a note'],
      fault: {
        saves: (row, name) =>
          name === 'bob' && (row.text === dropped || row.kind === 'note') ? [] : [row],
      },
      play: () => {
        dropped = `alice ${simulation.texts + 1}`
        return writeTwo()
      },
    },
    ignores('edit'),
    ignores('deletion'),
    {
      title: 'a device ignores that the user has read a message on another one',
      expected: ['3 different read state'],
      fault: { drops: (change) => isRead && change.table === 'news' && 'remove' in change },
      play: async () => {
        isRead = false
        await simulation.sendAndTrackMessage(bob, 'alice')
        await time.pass(minuteMs)
        await simulation.lifetimes.readChats(alice.first, () => true)
        isRead = true
      },
    },
    {
      title: 'a deleted message comes back',
      expected: ['2 back after its deletion'],
      fault: {
        saves: (row) =>
          row.isDeleted && row.direction === 'in'
            ? [row, { ...row, isDeleted: false, text: 'Back' }]
            : [row],
      },
      play: ignores('deletion').play,
    },
    {
      title: 'a device has other settings than the rest',
      expected: ['title', 'members', 'admins', 'timer', 'mute', 'pin', 'archive', 'blocks'].map(
        (one) => `3 different ${one}`,
      ),
      fault: {
        blocksOn: laptop,
        lists: {
          device: laptop,
          change: ({ roles: _, ...chat }) => ({
            ...chat,
            title: 'Old',
            members: [],
            lifetimeMs: dayMs,
            isMuted: true,
            isPinned: true,
            isArchived: true,
          }),
        },
      },
      play: () => createGroup(simulation, alice.first, ['bob'], { hasAdmins: true }),
    },
    {
      title: 'a device lists a group twice',
      expected: ['5 group split'],
      fault: { lists: { device: laptop, change: (chat) => [chat, chat] } },
      play: write,
    },
    {
      title: 'a device shows a message of a chat that its user is not in',
      expected: ['2 from a time without membership'],
      fault: { saves: (row, name) => [name === 'bob' ? { ...row, text: secret } : row] },
      play: async () => {
        secret = (await simulation.sendAndTrackMessage(alice, 'carol')) ?? ''
        await write()
      },
    },
    {
      title: 'a sender invents a receipt',
      expected: ['4 confirmed but never shown'],
      fault: {
        saves: (row) => [
          { ...row, deliveries: { bob: { state: 'delivered', isConfirmed: true } } },
        ],
      },
      play: async () => {
        await bob.first.close()
        await write()
        await simulation.judge?.check()
        await bob.first.open()
      },
    },
    {
      title: 'a sender calls a received message expired',
      expected: ['4 shown but called expired'],
      fault: {
        saves: (row) => [
          row.deliveries?.bob?.state === 'delivered'
            ? { ...row, deliveries: { bob: { state: 'expired' } } }
            : row,
        ],
      },
      play: write,
    },
    {
      title: 'the copies for an own device do not arrive',
      expected: ['6 own message late'],
      fault: { losesMailOf: 'alice' },
      play: async () => {
        const head = (await write()) ?? ''
        await alice.first.runInSimulatedTime((rookery) => rookery.flush())
        await simulation.judge?.expectOwnCopy(head, laptop)
      },
    },
    {
      title: 'a message reaches no mailbox',
      expected: ['2 not sent'],
      fault: { losesMailOf: 'alice' },
      play: () => simulation.sendAndTrackMessage(bob, 'alice'),
    },
    {
      title: 'a message and its repairs do not arrive',
      expected: ['2 still missing'],
      fault: { losesMailOf: 'bob' },
      play: write,
    },
    {
      title: 'an invitation and its repeats do not arrive',
      expected: ['5 member kept outside'],
      fault: { losesMailOf: 'bob' },
      play: async () => {
        await createGroup(simulation, alice.first, ['bob'], { hasAdmins: true })
        await time.pass(minuteMs)
        await simulation.judge?.check()
        await time.leap(dayMs)
      },
    },
    {
      title: 'the background work of a client throws',
      expected: ['work failed'],
      fault: { throwsOnRead: () => isWritten },
      play: async () => {
        isWritten = false
        await write()
        isWritten = true
      },
    },
  ]
}

export async function playStories(directory: string, time: SimulatedTime): Promise<StoryResult[]> {
  installSpeedUps()
  const mailboxes = watchMailboxes()
  const town = await startSimulatedFederation(directory, 1, time)
  makeNodesFaulty()
  makeClientsFaulty(town.device('unused', 'sqlite'))
  const simulation = new Simulation(town, {
    days: 1,
    seed: 1,
    store: 'sqlite',
    people: 3,
    messagesPerDay: 0,
    often: 1,
    events: [],
    mailboxes,
    tell: () => {},
  })
  const alice = (await simulation.addRegisteredUser()) as SimulatedUser
  const bob = (await simulation.addRegisteredUser()) as SimulatedUser
  await simulation.addRegisteredUser()
  const laptop = await addDevice(simulation, alice)
  await makeListsFaulty(laptop)
  await simulation.sendAndTrackMessage(bob, 'alice')
  await time.pass(minuteMs)
  const findingsOf = async ({ play }: Story, fault: Fault): Promise<string[]> => {
    simulation.faults.clear()
    planted = fault
    await play()
    await time.pass(minuteMs)
    await simulation.judge?.awaitDeadlines()
    return [
      ...new Set(
        [...simulation.faults.values()].map(({ promise = '', kind }) =>
          `${promise} ${kind}`.trim(),
        ),
      ),
    ]
  }
  const stories = listStories(simulation, laptop)
  // All healthy runs come first, because a fault leaves damage behind.
  const healthy = new Map<Story, string[]>()
  for (const story of stories) healthy.set(story, await findingsOf(story, {}))
  const results: StoryResult[] = []
  for (const [story, withoutFault] of healthy) {
    const { title, expected, fault } = story
    results.push({ title, expected, withoutFault, withFault: await findingsOf(story, fault) })
  }
  return results
}
