/**
 * The dialog for disappearing messages. Any member of a chat can set their lifetime, unless a group's admins restrict
 * it.
 */
import { isAllowedTo } from '../../../library/browser.js'
import { groupAdminWords } from '../i18n/group-admin-words.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { submitted } from './form.js'
import { Modal } from './modal.js'
import { Problem } from './problem.js'
import { durationText } from './titles.js'
import { useTask } from './use-task.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const choicesMs: readonly number[] = [0, hourMs, dayMs, 7 * dayMs, 28 * dayMs]

interface LifetimeDialogProps {
  readonly session: Session
  readonly conversation: string
  readonly onClose: () => void
}

export function LifetimeDialog({ session, conversation: key, onClose }: LifetimeDialogProps) {
  const { lifetime, notes, talk } = words.value
  const { account, chats } = session
  const task = useTask()
  const facts = chats.byKey.value.get(key)?.conversation
  if (facts === undefined) return null
  if (!isAllowedTo(facts, account.name.value ?? '', 'timer')) {
    return (
      <Modal title={lifetime.title} onClose={onClose}>
        <p>{notes.lifetimeIs(facts.lifetimeMs > 0 ? durationText(facts.lifetimeMs) : undefined)}</p>
        <p>{groupAdminWords.value.onlyAdmins(notes.actions.timer)}</p>
      </Modal>
    )
  }
  // The current lifetime is included, because other clients can set values that are not among the choices.
  const all = [...new Set([...choicesMs, facts.lifetimeMs])].sort((a, b) => a - b)
  const save = async (chosen = '0') => {
    const isDone = await task.run(async () => {
      await (await account.speaking()).setLifetime(key, Number(chosen))
    })
    if (isDone) onClose()
  }
  return (
    <Modal title={lifetime.title} onClose={onClose}>
      <p>{lifetime.text}</p>
      <form onSubmit={submitted(({ chosen }) => save(chosen))}>
        <fieldset aria-label={lifetime.title}>
          {all.map((ms) => (
            <label key={ms} class="check">
              <input
                type="radio"
                name="chosen"
                value={ms}
                defaultChecked={ms === facts.lifetimeMs}
              />
              {ms === 0 ? lifetime.off : durationText(ms)}
            </label>
          ))}
        </fieldset>
        <p class="hint">{lifetime.kept}</p>
        <Problem text={task.problem} />
        <button type="submit" class="primary" disabled={task.isRunning}>
          {talk.save}
        </button>
      </form>
    </Modal>
  )
}
