/** What the page's server says about itself: `configuration.json` beside the page. */
import type { PageMixnet } from '../../library/browser.js'
import { answered } from './answered.js'
import { words } from './i18n/words.js'

export interface Configuration {
  /** Of the federation that this page is for; without one the user has to bring it. */
  readonly invite?: string
  readonly mixnet: Pick<PageMixnet, 'kind' | 'apiUrl'>
}

const answerMsMax = 20_000

/** @throws Error when the server gives none, in the user's language */
export async function loadConfiguration(): Promise<Configuration> {
  const response = await answered('configuration.json', answerMsMax).catch((cause: unknown) => {
    throw new Error(words.value.broken.server, { cause })
  })
  if (!response.ok) throw new Error(words.value.broken.status(response.status))
  return (await response.json()) as Configuration
}
