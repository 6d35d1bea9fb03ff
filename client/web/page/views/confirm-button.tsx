import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { translations } from '../i18n/translations.js'

interface ConfirmButtonProps {
  /** The question that is shown before the action runs. */
  readonly question: string
  /** The text of the button that confirms the action. */
  readonly action: string
  /** The accessible label, for a button that shows only an icon. */
  readonly label?: string
  readonly class?: string
  readonly isDisabled: boolean
  readonly onConfirm: () => unknown
  readonly children: ComponentChildren
}

/** A button for an irreversible action, which asks for confirmation first. */
export function ConfirmButton(props: ConfirmButtonProps) {
  const { question, action, label, isDisabled, onConfirm, children } = props
  const [isAsking, setAsking] = useState(false)
  return (
    <>
      <button
        type="button"
        class={props.class}
        aria-label={label}
        title={label}
        aria-expanded={isAsking}
        disabled={isDisabled}
        onClick={() => setAsking(!isAsking)}
      >
        {children}
      </button>
      {isAsking && (
        <div class="confirm">
          <p role="alert">{question}</p>
          <p class="buttons">
            <button type="button" onClick={() => setAsking(false)}>
              {translations.value.talk.cancel}
            </button>
            <button
              type="button"
              class="danger"
              disabled={isDisabled}
              onClick={() => {
                setAsking(false)
                void onConfirm()
              }}
            >
              {action}
            </button>
          </p>
        </div>
      )}
    </>
  )
}
