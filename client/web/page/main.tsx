/** Begins the page. */
import { render } from 'preact'
import { noteProblem } from '../../library/browser.js'
import { loadSettings } from './account/settings.js'
import { showLanguage } from './i18n/words.js'
import { Page } from './page.js'
import { followDays } from './today.js'
import { registerServiceWorker } from './updates.js'
import { App } from './views/app.js'

// What nobody has caught is a mistake of ours, and belongs into the user's report.
addEventListener('error', ({ error }) => noteProblem('page', error))
addEventListener('unhandledrejection', ({ reason }) => noteProblem('page', reason))
const root = document.querySelector('#app')
if (root === null) throw new Error('index.html has an element #app')
// Before anything is drawn: in which language.
await loadSettings().catch(() => {})
// Without a connection that would be English.
await showLanguage().catch(() => {})
const page = new Page()
root.replaceChildren()
render(<App page={page} />, root)
void page.begin()
followDays()
registerServiceWorker()
