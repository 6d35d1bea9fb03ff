import { useEffect, useState } from 'preact/hooks'
import { type Waking, WakingError } from '../account/waking.js'
import { wakingWords } from '../i18n/waking.js'
import { language } from '../i18n/words.js'
import type { Session } from '../page.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

/** The switch for push notifications, which arrive while the page is closed. */
export function WakeSwitch({
  session,
  isAllowed,
  allow,
}: {
  readonly session: Session
  /** Whether notifications are turned on. */
  readonly isAllowed: boolean
  /**
   * Asks the user to permit notifications.
   * @returns Whether they are on afterwards.
   */
  readonly allow: () => Promise<boolean>
}) {
  const said = wakingWords[language.value] ?? wakingWords.en
  const [waking, setWaking] = useState<Waking | undefined>(undefined)
  const task = useTask()
  useEffect(() => {
    void task.run(async () => setWaking(await session.waking.open()))
  }, [session, task.run])
  const isOn = waking?.isOn.value
  useEffect(() => {
    if (waking !== undefined && isOn === true && !isAllowed) void task.run(() => waking.turnOff())
  }, [waking, isOn, isAllowed, task.run])
  if (said === undefined) return null
  if (!('PushManager' in globalThis)) return isApple ? <p class="hint">{said.install}</p> : null
  const change = (isWanted: boolean) =>
    task.run(async () => {
      if (!isWanted) return waking?.turnOff()
      if (!(await allow())) return
      await waking?.turnOn().catch((error: unknown) => {
        throw error instanceof WakingError ? new Error(said.problems[error.problem]) : error
      })
    })
  return (
    <>
      <label class="check">
        <input
          type="checkbox"
          checked={isOn === true}
          disabled={isOn === undefined || task.isRunning}
          aria-describedby="waking"
          onChange={({ currentTarget }) => {
            const isWanted = currentTarget.checked
            // The checkbox is reset, and changes only once the operation has succeeded.
            currentTarget.checked = isOn === true
            void change(isWanted)
          }}
        />
        {said.label}
      </label>
      <p id="waking" class="hint">
        {said.text}
      </p>
      {waking !== undefined && task.isRunning && <p role="status">{said.running}</p>}
      <Problem text={task.problem} />
    </>
  )
}

/** Whether this is an iPhone or iPad, where push works only for pages installed on the home screen. */
const isApple = /iPhone|iPad|Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1
