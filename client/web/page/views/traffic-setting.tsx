/** The settings section for choosing the traffic mode. It also shows the data used today. */
import { trafficModes } from '../../../library/browser.js'
import { updateAndSaveSettings } from '../account/settings.js'
import type { PageTraffic } from '../account/traffic.js'
import { trafficTranslations } from '../i18n/traffic-translations.js'
import { formatFileSize } from './format-sizes.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

export function CoverTrafficModeSetting({ traffic }: { readonly traffic: PageTraffic }) {
  const { title, text, modes, usedToday } = trafficTranslations.value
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
      <ErrorAlert text={saving.problem} />
      <p>{usedToday(formatFileSize(traffic.bytesToday.value))}</p>
    </fieldset>
  )
}
