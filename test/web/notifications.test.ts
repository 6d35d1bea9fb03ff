/** What the browser is given to show, and keeps on the disk. */
import { signal } from '@preact/signals'
import t, { type Test } from 'tap'
import type { Chats } from '../../client/web/page/account/chats.js'
import { settings } from '../../client/web/page/account/settings.js'
import { notify } from '../../client/web/page/notifications.js'
import { replaceGlobal } from './replace-global.js'

const message = { conversation: '@bob', sender: 'bob', text: 'The key is under the mat.' }

/** Nobody looks at the page. @returns what the browser was given */
function shownFromNow(t: Test): unknown[] {
  const shown: unknown[] = []
  const registration = {
    showNotification: async (...facts: unknown[]) => void shown.push(facts),
    getNotifications: async () => [],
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

function chatsThat(isMuted: boolean): Chats {
  return { isRead: signal(false), isMuted: () => isMuted } as unknown as Chats
}

t.test('a muted chat tells nothing', async (t) => {
  const shown = shownFromNow(t)
  await notify(message, chatsThat(true), false)
  t.strictSame(shown, [])
})

t.test('with a lock, nothing of a text is in a notification', async (t) => {
  const shown = shownFromNow(t)
  const chats = chatsThat(false)
  await notify(message, chats, false)
  t.match(JSON.stringify(shown.splice(0)), /bob.*under the mat/)
  await notify(message, chats, true)
  t.equal(shown.length, 1, 'it tells that there is something')
  t.notMatch(JSON.stringify(shown), /bob|mat/)
})
