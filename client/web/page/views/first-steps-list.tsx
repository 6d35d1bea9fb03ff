/** The checklist of a new user's first steps: a chat, notifications, and a way to recover the name. */
import type { Signal } from '@preact/signals'
import type { ComponentChildren } from 'preact'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { reminderTranslations } from '../i18n/reminder-translations.js'
import { areNotificationsOn, chooseNotifications } from '../notification-choice.js'
import type { AccountSession } from '../page.js'
import { BackupReminder } from './backup-reminder.js'
import type { Dialog } from './dialogs.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

const PushNotificationSwitch = lazyComponent(
  async () => (await import('./push-switch.js')).PushNotificationSwitch,
)

export type StepState = 'open' | 'done' | 'skipped'

interface FirstStepsListProps {
  readonly session: AccountSession
  readonly steps: Readonly<Record<'chat' | 'notifications' | 'name', StepState>>
  readonly isInChat: boolean
  /** Keeps the step open after notifications were turned on. Push is a separate choice, because it involves the browser's vendor. */
  readonly isOfferingPush: Signal<boolean>
  readonly onDialog: (dialog: Dialog) => void
}

export function FirstStepsList(props: FirstStepsListProps) {
  const { session, steps, isInChat, onDialog } = props
  const labels = reminderTranslations.value.firstSteps
  return (
    <section class={`banner first-steps${isInChat ? ' in-chat' : ''}`} aria-label={labels.title}>
      <ol>
        <Step title={labels.chat} state={steps.chat}>
          <button type="button" class="primary" onClick={() => onDialog({ kind: 'start' })}>
            {labels.findFriend}
          </button>
        </Step>
        <Step title={labels.notifications} state={steps.notifications}>
          <NotificationOffer {...props} />
        </Step>
        <Step title={labels.name} state={steps.name}>
          <BackupReminder reminder="words" state={session.reminders} onDialog={onDialog} />
        </Step>
      </ol>
    </section>
  )
}

interface StepProps {
  readonly title: string
  readonly state: StepState
  readonly children: ComponentChildren
}

function Step({ title, state, children }: StepProps) {
  if (state === 'skipped') return null
  return (
    <li class={state}>
      <span class="tick">{state === 'done' && <Icon name="stored" />}</span>
      <div>
        <strong>{title}</strong>
        {state === 'open' ? (
          children
        ) : (
          <span class="spoken">{reminderTranslations.value.firstSteps.done}</span>
        )}
      </div>
    </li>
  )
}

function NotificationOffer({ session, isOfferingPush }: FirstStepsListProps) {
  const labels = reminderTranslations.value.firstSteps
  const task = useAsyncTaskState()
  const turnOn = async (): Promise<void> => {
    isOfferingPush.value = 'PushManager' in globalThis
    if (!(await chooseNotifications('plain')))
      throw new Error(dialogTranslations.value.settings.blocked)
  }
  const finish = (): void => {
    isOfferingPush.value = false
  }
  if (areNotificationsOn()) {
    return (
      <>
        <p role="status">{labels.areOn}</p>
        <PushNotificationSwitch session={session} />
        <p class="buttons">
          <button type="button" class="link" onClick={finish}>
            {labels.done}
          </button>
        </p>
      </>
    )
  }
  const isSupported = 'Notification' in globalThis
  return (
    <>
      {/* On an iPhone, the switch explains how to get notifications. */}
      {!isSupported && <PushNotificationSwitch session={session} />}
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        {isSupported && (
          <button type="button" class="link" onClick={() => task.run(turnOn)}>
            {labels.turnOn}
          </button>
        )}
        <button
          type="button"
          class="link"
          onClick={() => task.run(() => chooseNotifications('off'))}
        >
          {labels.decline}
        </button>
      </p>
    </>
  )
}
