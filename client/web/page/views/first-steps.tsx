/** Decides which of a new user's first steps are open, and loads their checklist while one is. */
import { useSignal } from '@preact/signals'
import { isDiskFull } from '../account/disk-full.js'
import { settings } from '../account/settings.js'
import { areNotificationsOn, isIos } from '../notification-choice.js'
import type { AccountSession } from '../page.js'
import type { Dialog } from './dialogs.js'
import type { StepState } from './first-steps-list.js'
import { lazyComponent } from './lazy-component.js'

const FirstStepsList = lazyComponent(
  async () => (await import('./first-steps-list.js')).FirstStepsList,
)

interface FirstStepsProps {
  readonly session: AccountSession
  readonly onDialog: (dialog: Dialog) => void
  /** Set for the copy in the open chat. A phone shows it until the first message, because a friend's link leads past the chat list. */
  readonly isInChat?: boolean
}

export function FirstSteps({ session, onDialog, isInChat = false }: FirstStepsProps) {
  const { account, chats, reminders } = session
  const isOfferingPush = useSignal(false)
  const hasChatted = chats.hasChatted.value
  const hasUrgentBanner =
    isDiskFull.value || account.isDeviceRemoved.value || account.suspension.value !== undefined
  if (!chats.isRead.value || hasUrgentBanner || (isInChat && chats.byKey.value.size > 0))
    return null
  const isOn = areNotificationsOn()
  const mayOffer =
    ('Notification' in globalThis || isIos()) && !settings.value.hasDeclinedNotifications
  const steps = {
    chat: stateOf({ isOpen: !hasChatted && !isInChat, isDone: hasChatted }),
    notifications: stateOf({ isOpen: isOn ? isOfferingPush.value : mayOffer, isDone: isOn }),
    name: stateOf({
      isOpen: reminders.reminder.value === 'words',
      isDone: reminders.isRecoverable.value,
    }),
  }
  if (!Object.values(steps).includes('open')) return null
  return (
    <FirstStepsList
      session={session}
      steps={steps}
      isInChat={isInChat}
      isOfferingPush={isOfferingPush}
      onDialog={onDialog}
    />
  )
}

function stateOf({ isOpen, isDone }: Readonly<Record<'isOpen' | 'isDone', boolean>>): StepState {
  if (isOpen) return 'open'
  return isDone ? 'done' : 'skipped'
}
