/** Lists the name's devices, and lets the user remove one or add one by its device code. */
import { useCallback, useEffect, useState } from 'preact/hooks'
import { equalBytes } from '../../../../proto/basics/bytes.js'
import { type Device, parseDeviceCode, type Rookery } from '../../../library/browser.js'
import { isUnderWay } from '../account/old-messages.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { BackupMaker } from './backup-maker.js'
import { BringingProgress, BringOffer } from './bring-messages.js'
import { byOwner } from './by-owner.js'
import { ConfirmButton } from './confirm-button.js'
import { submitted } from './form.js'
import { LostDevice } from './lost-device.js'
import { Problem } from './problem.js'
import { QrScanner } from './qr-scanner.js'
import { useTask } from './use-task.js'

export function DeviceList({ session }: { readonly session: Session }) {
  const { devices: said, bringing } = words.value
  const { account, keeping, oldMessages } = session
  const [devices, setDevices] = useState<readonly Device[] | undefined>(undefined)
  const [isScanning, setScanning] = useState(false)
  /** The code of a device that is waiting to be added until the user has made or declined a backup. */
  const [waiting, setWaiting] = useState<string | undefined>(undefined)
  /** The key of the device for which a history transfer is being offered. */
  const [offered, setOffered] = useState<Uint8Array | undefined>(undefined)
  const task = useTask()
  const { run } = task
  const change = useCallback(
    (work: (devices: Rookery['devices']) => Promise<readonly Device[]>) =>
      run(async () =>
        setDevices(await byOwner(async () => work((await account.online()).devices))),
      ),
    [account, run],
  )
  useEffect(() => {
    void change((all) => all.list())
  }, [change])
  const add = (code: string) => {
    setWaiting(undefined)
    void run(async () => {
      const key = keyIn(code, session)
      setDevices(await byOwner(async () => (await account.online()).devices.add(code)))
      setOffered(key)
    })
  }
  const take = (code: string) => {
    setScanning(false)
    if (keeping.isSafe.value) return add(code)
    // The code is validated before the user is asked about a backup.
    void run(async () => {
      keyIn(code, session)
      setWaiting(code)
    })
  }
  return (
    <>
      <ul class="members">
        {devices?.map(({ key, fingerprint, isHere }) => {
          const progress = isHere ? undefined : oldMessages.to(key)
          const isAsked = offered !== undefined && equalBytes(offered, key)
          return (
            <li key={fingerprint}>
              <span>
                {fingerprint} {isHere && `(${said.here})`}
              </span>
              {!isHere && (
                <div class="buttons">
                  {!isAsked && (progress === undefined || !isUnderWay(progress)) && (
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
                    question={said.removeSure(fingerprint)}
                    action={said.remove}
                    isDisabled={task.isRunning}
                    onConfirm={() => change((all) => all.remove(key))}
                  >
                    {said.remove}
                  </ConfirmButton>
                </div>
              )}
              {progress && <BringingProgress session={session} progress={progress} />}
            </li>
          )
        })}
      </ul>
      {offered !== undefined && (
        <BringOffer session={session} device={offered} onAnswer={() => setOffered(undefined)} />
      )}
      <Problem text={task.problem} />
      {task.isRunning && <p role="status">{said.asking}</p>}
      <form class="one-line" onSubmit={submitted(({ code }) => take(code ?? ''))}>
        <label>
          {said.code}
          <input name="code" required autocomplete="off" spellcheck={false} />
        </label>
        <button type="submit" disabled={task.isRunning}>
          {said.add}
        </button>
      </form>
      <button type="button" aria-pressed={isScanning} onClick={() => setScanning(!isScanning)}>
        {said.scan}
      </button>
      {isScanning && <QrScanner onRead={take} />}
      {waiting !== undefined && (
        <section class="banner" aria-label={said.first}>
          <h3>{said.first}</h3>
          <p>{said.firstText}</p>
          <BackupMaker session={session} />
          <button type="button" disabled={task.isRunning} onClick={() => add(waiting)}>
            {keeping.isSafe.value ? said.addNow : said.addWithout}
          </button>
        </section>
      )}
      <LostDevice session={session} onDropped={setDevices} />
    </>
  )
}

/**
 * Returns the public key in a device code.
 * @throws Error with a translated message if the code is invalid or for another federation.
 */
function keyIn(code: string, { invite }: Session): Uint8Array {
  try {
    return parseDeviceCode(code, invite.federationId).key
  } catch (cause) {
    throw new Error(words.value.devices.wrongCode, { cause })
  }
}
