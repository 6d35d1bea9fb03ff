/** Lists the name's devices, and lets the user remove one or add one by its device code. */

import { useCallback, useEffect, useState } from 'preact/hooks'
import { equalBytes } from '../../../../proto/basics/bytes.js'
import {
  type Device,
  type DeviceLabel,
  parseDeviceCode,
  type Rookery,
  type WordsOptions,
} from '../../../library/browser.js'
import { isTransferActive } from '../account/history-transfers.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import type { AccountSession } from '../page.js'
import { ConfirmButton } from './confirm-button.js'
import { CreateBackupForm } from './create-backup.js'
import { DeviceName } from './device-name.js'
import { createSubmitHandler } from './form.js'
import { HistoryTransferOffer, HistoryTransferProgress } from './history-transfer.js'
import { RemoveLostDevicesForm } from './lost-device.js'
import { ErrorAlert } from './problem.js'
import { QrScanner } from './qr-scanner.js'
import { runAsOwner, useOwnerKeyLocation } from './run-as-owner.js'
import { useAsyncTaskState } from './use-task.js'

export function DeviceList({ session }: { readonly session: AccountSession }) {
  const { devices: labels, bringing } = deviceTranslations.value
  const { account, reminders: keeping, transfers: oldMessages } = session
  const [devices, setDevices] = useState<readonly Device[] | undefined>(undefined)
  const [names, setNames] = useState<readonly DeviceLabel[]>([])
  const [isScanning, setScanning] = useState(false)
  /** The code of a device that is waiting to be added until the user has made or declined a backup. */
  const [pendingCode, setPendingCode] = useState<string | undefined>(undefined)
  /** The key of the device for which a history transfer is being offered. */
  const [offered, setOffered] = useState<Uint8Array | undefined>(undefined)
  const task = useAsyncTaskState()
  const { run } = task
  const location = useOwnerKeyLocation(account, task)
  const change = useCallback(
    (work: (devices: Rookery['devices'], options: WordsOptions) => Promise<readonly Device[]>) =>
      run(async () =>
        setDevices(
          await runAsOwner(async (options) =>
            work((await account.waitForOnlineRookery()).devices, options),
          ),
        ),
      ),
    [account, run],
  )
  useEffect(() => {
    void change((all) => all.list())
  }, [change])
  useEffect(() => {
    // Without their names, the devices are still listed by their fingerprints.
    const read = async () => setNames(await (await account.rookery()).devices.labels())
    void read().catch(() => {})
  }, [account, devices])
  const rename = (key: Uint8Array, name: string) =>
    run(async () => {
      const { devices: all } = await account.waitForOnlineRookery()
      await all.rename(key, name)
      setNames(await all.labels())
    })
  const add = (code: string) => {
    setPendingCode(undefined)
    void run(async () => {
      const key = publicKeyFromDeviceCode(code, session)
      setDevices(
        await runAsOwner(async (options) =>
          (await account.waitForOnlineRookery()).devices.add(code, options),
        ),
      )
      setOffered(key)
    })
  }
  const handleCode = (code: string) => {
    setScanning(false)
    if (keeping.isRecoverable.value || location === 'paper') return add(code)
    // The code is validated before the user is asked about a backup.
    void run(async () => {
      publicKeyFromDeviceCode(code, session)
      setPendingCode(code)
    })
  }
  return (
    <>
      <ul class="members">
        {devices?.map((device) => {
          const { key, fingerprint, isHere } = device
          const label = names.find((one) => equalBytes(one.device, key))
          const progress = isHere ? undefined : oldMessages.findTransferTo(key)
          const isOffered = offered !== undefined && equalBytes(offered, key)
          return (
            <li key={fingerprint}>
              <DeviceName device={device} label={label} onRename={(name) => rename(key, name)} />
              {!isHere && (
                <div class="buttons">
                  {!isOffered && (progress === undefined || !isTransferActive(progress)) && (
                    <button
                      type="button"
                      aria-label={bringing.bringTo(fingerprint)}
                      disabled={task.isRunning}
                      onClick={() => setOffered(key)}
                    >
                      {bringing.bring}
                    </button>
                  )}
                  <ConfirmButton
                    question={labels.removeSure(
                      label ? `${label.name}, ${fingerprint}` : fingerprint,
                    )}
                    action={labels.remove}
                    isDisabled={task.isRunning}
                    onConfirm={() => change((all, options) => all.remove(key, options))}
                  >
                    {labels.remove}
                  </ConfirmButton>
                </div>
              )}
              {progress && <HistoryTransferProgress session={session} progress={progress} />}
            </li>
          )
        })}
      </ul>
      {offered !== undefined && (
        <HistoryTransferOffer
          session={session}
          device={offered}
          onAnswer={() => setOffered(undefined)}
        />
      )}
      <ErrorAlert text={task.problem} />
      {task.isRunning && <p role="status">{labels.asking}</p>}
      <form class="one-line" onSubmit={createSubmitHandler(({ code }) => handleCode(code ?? ''))}>
        <label>
          {labels.code}
          <input name="code" required autocomplete="off" spellcheck={false} />
        </label>
        <button type="submit" disabled={task.isRunning}>
          {labels.add}
        </button>
      </form>
      <button type="button" aria-pressed={isScanning} onClick={() => setScanning(!isScanning)}>
        {labels.scan}
      </button>
      {isScanning && <QrScanner onRead={handleCode} instead="enter" />}
      {pendingCode !== undefined && (
        <section class="banner" aria-label={labels.first}>
          <h3>{labels.first}</h3>
          <p>{labels.firstText}</p>
          <CreateBackupForm session={session} />
          <button type="button" disabled={task.isRunning} onClick={() => add(pendingCode)}>
            {keeping.isRecoverable.value ? labels.addNow : labels.addWithout}
          </button>
        </section>
      )}
      <RemoveLostDevicesForm session={session} onDropped={setDevices} />
    </>
  )
}

/**
 * Returns the public key in a device code.
 * @throws Error with a translated message if the code is invalid or for another federation.
 */
function publicKeyFromDeviceCode(code: string, { invite }: AccountSession): Uint8Array {
  try {
    return parseDeviceCode(code, invite.federationId).key
  } catch (cause) {
    throw new Error(deviceTranslations.value.devices.wrongCode, { cause })
  }
}
