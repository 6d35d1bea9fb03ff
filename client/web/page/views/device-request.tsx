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

export function AddThisDeviceSection({ session }: { readonly session: AccountSession }) {
  const { joining } = deviceTranslations.value
  const { account } = session
  const [request, setRequest] = useState<Request | undefined>(undefined)
  const task = useAsyncTaskState()
  useEffect(() => {
    // Restores a request that was shown before the page was reloaded.
    void account
      .rookery()
      .then((rookery) => rookery.devices.requests())
      .then(([known]) => setRequest((current) => current ?? known))
  }, [account])
  const createRequest = async (typed: string) => {
    const { devices } = await account.rookery()
    const name = requirePossibleName(parseTypedName(typed))
    const code = await devices.request(name)
    setRequest({ name, code })
  }
  if (request !== undefined) return <DeviceCodeView session={session} request={request} />
  return (
    <form onSubmit={createSubmitHandler(({ name }) => task.run(() => createRequest(name ?? '')))}>
      <h2>{joining.title}</h2>
      <ExistingNameInput account={account} label={joining.name} name="name" />
      <ErrorAlert text={task.problem} />
      <button type="submit" disabled={task.isRunning}>
        {joining.ask}
      </button>
    </form>
  )
}

function DeviceCodeView({
  session,
  request,
}: {
  readonly session: AccountSession
  readonly request: Request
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
    <section>
      <h2>{joining.title}</h2>
      <p>{joining.text(name)}</p>
      <QrImage text={code} label={joining.code} />
      <p class="code">{code}</p>
      <CopyButton text={code} />
      {problem === undefined && <p role="status">{joining.waiting}</p>}
      <ErrorAlert text={problem} />
    </section>
  )
}
