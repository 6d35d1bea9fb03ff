/** Shows the name, date and fingerprint of a device, and lets the user rename it. */
import { useState } from 'preact/hooks'
import { type Device, type DeviceLabel, inputLimits } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { createSubmitHandler } from './form.js'
import { formatLongDate } from './format-text.js'

interface DeviceNameProps {
  readonly device: Device
  readonly label: DeviceLabel | undefined
  readonly onRename: (name: string) => void
}

export function DeviceName({ device: { fingerprint, isHere }, label, onRename }: DeviceNameProps) {
  const { devices: labels } = deviceTranslations.value
  const [isEditing, setEditing] = useState(false)
  const name = label?.name ?? labels.unnamed
  if (isEditing) {
    const submit = createSubmitHandler(({ deviceName = '' }) => {
      setEditing(false)
      if (deviceName.trim() !== '' && deviceName !== label?.name) onRename(deviceName)
    })
    return (
      <form class="one-line" onSubmit={submit}>
        <label>
          {labels.name}
          <input
            ref={focus}
            name="deviceName"
            maxLength={inputLimits.displayNameLengthMax}
            autocomplete="off"
            defaultValue={label?.name}
          />
        </label>
        <button type="submit">{labels.saveName}</button>
      </form>
    )
  }
  return (
    <>
      <span class="device-name">
        <bdi>{name}</bdi>
        {label?.sinceMs ? <small>{labels.since(formatLongDate(label.sinceMs))}</small> : null}
        <small>
          {fingerprint} {isHere && `(${labels.here})`}
        </small>
      </span>
      <button
        type="button"
        aria-label={`${labels.rename}: ${name}`}
        onClick={() => setEditing(true)}
      >
        {labels.rename}
      </button>
    </>
  )
}

function focus(input: HTMLInputElement | null): void {
  input?.focus()
}
