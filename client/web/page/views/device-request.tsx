/**
 * Adds this browser as a further device of a name. It shows a device code, which the user enters on the other device.
 */
import { useEffect, useState } from 'preact/hooks'
import type { DeviceRequest as Request } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { errorDisplayText } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { parseTypedName, requirePossibleName } from '../typed-names.js'
import { CopyButton } from './copy-button.js'
import { createSubmitHandler } from './form.js'
import { ExistingNameInput } from './name-field.js'
import { ErrorAlert } from './problem.js'
import { QrImage } from './qr-image.js'
import { useAsyncTaskState } from './use-task.js'

interface AddThisDeviceProps {
  readonly session: AccountSession
  /** The initial value of the name field. */
  readonly name: string
}

export function AddThisDeviceSection({ session, name: suggested }: AddThisDeviceProps) {
  const { joining } = deviceTranslations.value
  const { account } = session
  const [request, setRequest] = useState<Request | undefined>(undefined)
  const task = useAsyncTaskState()
  useEffect(() => {
    // Restores a request that was shown before the page was reloaded.
    void account
      .rookery()
      .then((rookery) => rookery.devices.requests())
      .then((known) => setRequest((current) => current ?? known.at(-1)))
  }, [account])
  const createRequest = async (typed: string) => {
    const name = requirePossibleName(parseTypedName(typed))
    const rookery = await account.waitForOnlineRookery()
    // The lookup comes first, because a request for a mistyped name would leave a key for it in the home.
    const { status } = await rookery.lookup(name)
    if (status === 'absent' || status === 'retired') throw new Error(joining.unknown(name))
    const code = await rookery.devices.request(name)
    setRequest({ name, code })
  }
  if (request !== undefined)
    return (
      <DeviceCodeView session={session} request={request} onCancel={() => setRequest(undefined)} />
    )
  return (
    <form onSubmit={createSubmitHandler(({ name }) => task.run(() => createRequest(name ?? '')))}>
      <h2>{joining.title}</h2>
      <p>{joining.keeps}</p>
      <ExistingNameInput known={suggested} account={account} label={joining.name} name="name" />
      <ErrorAlert text={task.problem} />
      {task.isRunning && <p role="status">{joining.looking}</p>}
      <button type="submit" class="primary" disabled={task.isRunning}>
        {joining.ask}
      </button>
    </form>
  )
}

function DeviceCodeView({
  session,
  request,
  onCancel,
}: {
  readonly session: AccountSession
  readonly request: Request
  readonly onCancel: () => void
}) {
  const { joining } = deviceTranslations.value
  const { account } = session
  const { name, code } = request
  const [problem, setProblem] = useState<string | undefined>(undefined)
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const wait = async () => {
      const rookery = await account.waitForOnlineRookery()
      await rookery.devices.joined(name, { signal })
      account.setActiveName(rookery.name ?? name)
      await rookery.login()
    }
    wait().catch((error: unknown) => {
      if (!signal.aborted) setProblem(errorDisplayText(error))
    })
    return () => controller.abort()
  }, [account, name])
  return (
    <section class="linking">
      <h2>{joining.title}</h2>
      <QrImage text={code} label={joining.code} />
      <p>{joining.text(name)}</p>
      <p class="code">{code}</p>
      <p class="buttons">
        <CopyButton text={code} />
        <button type="button" onClick={onCancel}>
          {joining.otherName}
        </button>
      </p>
      {problem === undefined && <p role="status">{joining.waiting}</p>}
      <ErrorAlert text={problem} />
    </section>
  )
}
