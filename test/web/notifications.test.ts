/** Tests the content of notifications, which the browser both shows and stores on disk. */
import { signal } from '@preact/signals'
import t, { type Test } from 'tap'
import type { ChatListStore } from '../../client/web/page/account/chats.js'
import { settings } from '../../client/web/page/account/settings.js'
import {
  closeReadNotifications,
  closeRemovedMessageNotification,
  notifyOfMessageIfHidden,
} from '../../client/web/page/notifications.js'
import {
  RequestNotifications,
  requestNotificationIntervalMs,
} from '../../client/web/page/request-notifications.js'
import { replaceGlobal } from './replace-global.js'

const unlocked = { isLocked: false, ownName: 'ann' }
const message = {
  key: '@bob/bob/01',
  conversation: '@bob',
  sender: 'bob',
  text: 'The key is under the mat.',
}

type Shown = [title: string, options: NotificationOptions]

/** Simulates a hidden page, and returns the live list of open notifications. */
function shownFromNow(t: Test): Shown[] {
  const shown: Shown[] = []
  const registration = {
    showNotification: async (...facts: Shown) => void shown.push(facts),
    getNotifications: async ({ tag }: { tag?: string } = {}) =>
      shown
        .filter(([, options]) => tag === undefined || options.tag === tag)
        .map((one) => ({ tag: one[1].tag, close: () => shown.splice(shown.indexOf(one), 1) })),
  }
  const globals = {
    document: { visibilityState: 'hidden' },
    Notification: { permission: 'granted' },
    navigator: {
      languages: ['en'],
      serviceWorker: { getRegistration: async () => registration },
    },
  }
  for (const [name, value] of Object.entries(globals)) replaceGlobal(t, name, value)
  const original = settings.value
  t.teardown(() => {
    settings.value = original
  })
  settings.value = { ...settings.value, notifications: 'names' }
  return shown
}

function chatsThat(isMuted: boolean): ChatListStore {
  const contacts = signal(new Map([['eve', { isBlocked: true }]]))
  return { isRead: signal(false), isMuted: () => isMuted, contacts } as unknown as ChatListStore
}

t.test('a muted chat causes no notification', async (t) => {
  const shown = shownFromNow(t)
  await notifyOfMessageIfHidden(message, chatsThat(true), unlocked)
  t.strictSame(shown, [])
})

t.test('a mention notifies in a muted group, until the group is read', async (t) => {
  const shown = shownFromNow(t)
  const byKey = signal(new Map([['club', { unread: 1 }]]))
  const chats = {
    ...chatsThat(true),
    isRead: signal(true),
    unread: signal(0),
    byKey,
  } as unknown as ChatListStore
  const mention = { ...message, conversation: 'club', text: '*Look*, @ann' }
  for (const change of [
    { text: '@anna' },
    { sender: 'eve' },
    { isForwarded: true },
    { conversation: '@bob' },
  ] as const) {
    await notifyOfMessageIfHidden({ ...mention, ...change }, chats, unlocked)
    t.strictSame(shown, [], JSON.stringify(change))
  }
  await notifyOfMessageIfHidden(mention, chats, unlocked)
  await notifyOfMessageIfHidden(mention, chats, { ...unlocked, isLocked: true })
  t.equal(shown[0]?.[1].body, 'Look, @ann')
  t.equal(shown.length, 2, 'the notification without details stays open too')
  byKey.value = new Map([['club', { unread: 0 }]])
  await closeReadNotifications(chats)
  t.strictSame(shown, [])
})

t.test('with a passphrase lock, a notification shows neither sender nor text', async (t) => {
  const shown = shownFromNow(t)
  const chats = chatsThat(false)
  await notifyOfMessageIfHidden(message, chats, unlocked)
  t.match(JSON.stringify(shown.splice(0)), /bob.*under the mat/)
  await notifyOfMessageIfHidden(message, chats, { ...unlocked, isLocked: true })
  t.equal(shown.length, 1, 'it tells that there is something')
  t.notMatch(JSON.stringify(shown), /bob|mat/)
})

t.test('a notification closes when the message that it quotes is gone', async (t) => {
  const shown = shownFromNow(t)
  const chats = chatsThat(false)
  const titles = () => shown.map(([title]) => title)
  await notifyOfMessageIfHidden(message, chats, unlocked)
  await notifyOfMessageIfHidden(
    { ...message, key: '@eve/eve/01', conversation: '@eve', sender: 'eve' },
    chats,
    unlocked,
  )
  await closeRemovedMessageNotification({ conversation: '@bob', key: '@bob/bob/00' })
  t.strictSame(titles(), ['bob', 'eve'], 'another message is gone')
  await closeRemovedMessageNotification(message)
  t.strictSame(titles(), ['eve'])
  await closeRemovedMessageNotification({ conversation: '@eve' })
  t.strictSame(titles(), [])
})

t.test('requests notify without details, once each, and once in an interval', async (t) => {
  const shown = shownFromNow(t)
  const intervals: (() => Promise<void>)[] = []
  const { setTimeout: original } = globalThis
  replaceGlobal(t, 'setTimeout', (end: () => Promise<void>, ms: number) =>
    ms === requestNotificationIntervalMs ? intervals.push(end) : original(end, ms),
  )
  const endInterval = () => intervals.shift()?.()
  const byKey = signal(new Map())
  const requests = new RequestNotifications({ byKey, isRead: signal(true) })
  const receive = (key: string) => {
    byKey.value.set(key, { conversation: { standing: 'request' }, unread: 1 })
    return requests.add(key)
  }
  await receive('@eve')
  t.strictSame(shown.splice(0), [
    [
      'Rookery',
      { body: 'You have a new message request.', icon: 'icon.svg', tag: 'requests', data: '#/' },
    ],
  ])
  for (let i = 0; i < 50; i++) await receive(`@bot${i}`)
  t.equal(shown.length, 0, 'further requests wait')
  await endInterval()
  t.equal(shown.splice(0).length, 1, 'and share one notification')
  await receive('@eve')
  await receive('@dismissed')
  byKey.value.delete('@dismissed')
  await endInterval()
  t.equal(shown.length, 0, 'neither a second message nor a dismissed request notifies')
  await receive('@bob')
  t.equal(shown.length, 1, 'after a quiet interval, a request notifies at once')
  byKey.value.clear()
  await requests.closeIfRead()
  t.equal(shown.length, 0)
  await endInterval()
  settings.value = { ...settings.value, notifications: 'off' }
  await receive('@carol')
  t.equal(shown.length, 0)
})
