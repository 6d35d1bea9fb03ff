import { useEffect, useState } from 'preact/hooks'
import { ClientError } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { CopyButton } from './copy-button.js'
import { ErrorAlert } from './problem.js'
import { runAsOwner, useOwnerKeyLocation } from './run-as-owner.js'
import { useAsyncTaskState } from './use-task.js'

/** The way to add this browser to the name again: by a device code, or directly if it has the owner key. */
type RelistMethod = { readonly code: string } | 'owner-key'

/**
 * The banner shown after this browser was removed from its name. It explains why no messages arrive, and how to add the
 * browser again.
 */
export function DeviceRemovedBanner({ account }: { readonly account: Account }) {
  const name = account.name.value ?? ''
  const { dropped } = deviceTranslations.value
  const [method, setMethod] = useState<RelistMethod | undefined>(undefined)
  const task = useAsyncTaskState()
  const isOnPaper = useOwnerKeyLocation(account, task) === 'paper'
  useEffect(() => {
    void account
      .rookery()
      .then((rookery) => rookery.devices.request(name))
      .then(
        (code) => setMethod({ code }),
        (error: unknown) => {
          const isOwner = error instanceof ClientError && error.code === 'invalid-input'
          setMethod(isOwner ? 'owner-key' : undefined)
        },
      )
  }, [account, name, account.turn.value])
  if (method === undefined) return null
  const isOwner = method === 'owner-key'
  return (
    <aside class="banner">
      <p role="status">
        {isOwner
          ? dropped.ownerText(name)
          : isOnPaper
            ? dropped.paperText(name)
            : dropped.text(name)}
      </p>
      {!isOwner && !isOnPaper && <p class="code">{method.code}</p>}
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        {!isOwner && !isOnPaper && <CopyButton text={method.code} />}
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            task.run(() => runAsOwner((options) => account.readdThisDeviceToName(options)))
          }
        >
          {isOwner ? dropped.comeBack : dropped.withWords}
        </button>
      </p>
    </aside>
  )
}
