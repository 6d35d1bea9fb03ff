/** The entry point of the page. */
import { render } from 'preact'
import { recordProblem } from '../../library/browser.js'
import { loadSettingsIntoSignal } from './account/settings.js'
import { loadPreferredLanguage } from './i18n/translations.js'
import { PageController } from './page.js'
import { keepTodaySignalCurrent } from './today.js'
import { registerServiceWorker } from './updates.js'
import { App } from './views/app.js'

// An uncaught error is a bug in the page, and is recorded for the user's problem report.
addEventListener('error', ({ error }) => recordProblem('page', error))
addEventListener('unhandledrejection', ({ reason }) => recordProblem('page', reason))
const root = document.querySelector('#app')
if (root === null) throw new Error('index.html has an element #app')
// The settings are loaded before the first render, because they determine the language.
await loadSettingsIntoSignal().catch(() => {})
// If the translations cannot be fetched, the page stays in English.
await loadPreferredLanguage().catch(() => {})
const page = new PageController()
root.replaceChildren()
render(<App page={page} />, root)
void page.begin()
keepTodaySignalCurrent()
registerServiceWorker()
