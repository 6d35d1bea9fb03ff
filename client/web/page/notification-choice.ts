/** The user's choice about notifications, together with the browser's permission. */
import { type Settings, settings, updateAndSaveSettings } from './account/settings.js'

export function areNotificationsOn(): boolean {
  return settings.value.notifications !== 'off' && globalThis.Notification?.permission === 'granted'
}

/** Returns whether this is an iPhone or iPad, where only pages on the home screen can notify. */
export function isIos(): boolean {
  return /iPhone|iPad|Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1
}

/** Saves a choice, and returns false instead if the browser does not permit it. Browsers ask the user only during a click. */
export async function chooseNotifications(kind: Settings['notifications']): Promise<boolean> {
  if (kind !== 'off' && Notification.permission !== 'granted') {
    if ((await Notification.requestPermission()) !== 'granted') return false
  }
  await updateAndSaveSettings({ notifications: kind, hasDeclinedNotifications: kind === 'off' })
  return true
}
