/** Tests the content of notifications, which the browser both shows and stores on disk. */
import { signal } from '@preact/signals'
import t, { type Test } from 'tap'
import type { ChatListStore } from '../../client/web/page/account/chats.js'
import { settings } from '../../client/web/page/account/settings.js'
import {
  closeRemovedMessageNotification,
  notifyOfMessageIfHidden,
} from '../../client/web/page/notifications.js'
import { replaceGlobal } from './replace-global.js'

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
    getNotifications: async ({ tag }: { tag: string }) =>
      shown
        .filter(([, options]) => options.tag === tag)
        .map((one) => ({ close: () => shown.splice(shown.indexOf(one), 1) })),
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
  return { isRead: signal(false), isMuted: () => isMuted } as unknown as ChatListStore
}

t.test('a muted chat causes no notification', async (t) => {
  const shown = shownFromNow(t)
  await notifyOfMessageIfHidden(message, chatsThat(true), false)
  t.strictSame(shown, [])
})

t.test('with a passphrase lock, a notification shows neither sender nor text', async (t) => {
  const shown = shownFromNow(t)
  const chats = chatsThat(false)
  await notifyOfMessageIfHidden(message, chats, false)
  t.match(JSON.stringify(shown.splice(0)), /bob.*under the mat/)
  await notifyOfMessageIfHidden(message, chats, true)
  t.equal(shown.length, 1, 'it tells that there is something')
  t.notMatch(JSON.stringify(shown), /bob|mat/)
})

t.test('a notification closes when the message that it quotes is gone', async (t) => {
  const shown = shownFromNow(t)
  const chats = chatsThat(false)
  const titles = () => shown.map(([title]) => title)
  await notifyOfMessageIfHidden(message, chats, false)
  await notifyOfMessageIfHidden(
    { ...message, key: '@eve/eve/01', conversation: '@eve', sender: 'eve' },
    chats,
    false,
  )
  await closeRemovedMessageNotification({ conversation: '@bob', key: '@bob/bob/00' })
  t.strictSame(titles(), ['bob', 'eve'], 'another message is gone')
  await closeRemovedMessageNotification(message)
  t.strictSame(titles(), ['eve'])
  await closeRemovedMessageNotification({ conversation: '@eve' })
  t.strictSame(titles(), [])
})
