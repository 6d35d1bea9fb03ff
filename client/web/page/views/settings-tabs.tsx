/** The tabs of the settings. As usual for tabs, only the selected one is a tab stop, and the arrow keys lead to the others. */
import { dialogTranslations } from '../i18n/dialog-translations.js'
import type { SettingsSection } from './dialogs.js'

const sections: readonly SettingsSection[] = [
  'general',
  'profile',
  'devices',
  'security',
  'advanced',
]

interface SettingsTabsProps {
  readonly selected: SettingsSection
  readonly panelId: string
  readonly onSelect: (section: SettingsSection) => void
}

export function SettingsTabs({ selected, panelId, onSelect }: SettingsTabsProps) {
  const selectByKey = (event: KeyboardEvent, list: HTMLElement): void => {
    const at = sections.indexOf(selected)
    const wanted = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key]
    if (wanted === undefined) return
    event.preventDefault()
    const tab = [...list.querySelectorAll('button')].at(wanted % sections.length)
    tab?.focus()
    tab?.click()
  }
  return (
    <div role="tablist" class="tabs" onKeyDown={(event) => selectByKey(event, event.currentTarget)}>
      {sections.map((section) => (
        <button
          key={section}
          type="button"
          role="tab"
          aria-selected={section === selected}
          aria-controls={panelId}
          tabIndex={section === selected ? 0 : -1}
          onClick={({ currentTarget }) => {
            currentTarget.closest('dialog')?.scrollTo(0, 0)
            onSelect(section)
          }}
        >
          {dialogTranslations.value.settings.sections[section]}
        </button>
      ))}
    </div>
  )
}
