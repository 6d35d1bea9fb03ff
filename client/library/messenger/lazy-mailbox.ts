/**
 * Returns a mailbox that logs in only when it is first fetched from. A send-only command then does not log in, so no
 * node can link its login to the messages that it sends.
 */
import type { Mailbox } from '../../messaging/mail/mail.js'

export function createLazyMailbox(open: () => Promise<Mailbox>): Mailbox {
  const listeners = new Set<() => void>()
  let opening: Promise<Mailbox> | undefined
  let opened: Mailbox | undefined
  const openOnce = () => {
    opening ??= open().then(
      (mailbox) => {
        opened = mailbox
        mailbox.onChange(() => {
          for (const listener of listeners) listener()
        })
        return mailbox
      },
      (error: unknown) => {
        opening = undefined
        throw error
      },
    )
    return opening
  }
  return {
    get homes() {
      return opened?.homes ?? []
    },
    fetch: async (deadline) => (await openOnce()).fetch(deadline),
    follow: async (deadline) => (await openOnce()).follow(deadline),
    ringAt(target) {
      // A send-only command does not log in just to set up push notifications.
      opened?.ringAt(target)
    },
    onChange(listener) {
      const entry = () => listener()
      listeners.add(entry)
      return () => listeners.delete(entry)
    },
    async close() {
      const mailbox = await opening?.catch(() => undefined)
      await mailbox?.close()
    },
  }
}
