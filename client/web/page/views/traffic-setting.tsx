/** The settings section for the traffic mode and automatic downloads. It also shows the data used today. */
import { trafficModes } from '../../../library/browser.js'
import { updateAndSaveSettings } from '../account/settings.js'
import type { PageTraffic } from '../account/traffic.js'
import { trafficTranslations } from '../i18n/traffic-translations.js'
import { formatFileSize } from './format-sizes.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

export function CoverTrafficModeSetting({ traffic }: { readonly traffic: PageTraffic }) {
  const { title, text, modes, downloads, usedToday } = trafficTranslations.value
  const savesData = traffic.mode.value === 'save-data'
  const saving = useAsyncTaskState()
  return (
    <fieldset class="traffic">
      <legend>{title}</legend>
      <p>{text}</p>
      {trafficModes.map((mode) => (
        <label key={mode} class="check">
          <input
            type="radio"
            name="traffic"
            checked={traffic.mode.value === mode}
            onChange={() => saving.run(() => updateAndSaveSettings({ trafficMode: mode }))}
          />
          <span>
            <strong>{modes[mode].name}</strong> <span>{modes[mode].hides}</span>{' '}
            <small class="data-cost">{modes[mode].cost}</small>
          </span>
        </label>
      ))}
      <label class="check downloads">
        <input
          type="checkbox"
          checked={traffic.downloadsPicturesIn({ isMuted: false })}
          disabled={savesData}
          onChange={({ currentTarget: { checked } }) =>
            saving.run(() => updateAndSaveSettings({ downloadsPictures: checked }))
          }
        />
        <span>
          <strong>{downloads.name}</strong>{' '}
          <span>{savesData ? downloads.saving : downloads.text}</span>
        </span>
      </label>
      <ErrorAlert text={saving.problem} />
      <p>{usedToday(formatFileSize(traffic.bytesToday.value))}</p>
    </fieldset>
  )
}
