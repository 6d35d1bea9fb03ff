/** Loads `configuration.json`, in which the page's server names the federation and the mixnet. */
import type { PageMixnet } from '../../library/browser.js'
import { fetchWithTimeout } from './fetch-with-timeout.js'
import { translations } from './i18n/translations.js'
import { configurationResponseTimeoutMs } from './limits.js'

export interface PageConfiguration {
  /** The invite of the federation that this page serves. If it is absent, the user has to provide one. */
  readonly invite?: string
  readonly mixnet: Pick<PageMixnet, 'kind' | 'apiUrl'>
}

/**
 * Fetches the configuration.
 * @throws Error with a translated message if the server does not deliver it.
 */
export async function fetchPageConfiguration(): Promise<PageConfiguration> {
  const response = await fetchWithTimeout(
    'configuration.json',
    configurationResponseTimeoutMs,
  ).catch((cause: unknown) => {
    throw new Error(translations.value.broken.server, { cause })
  })
  if (!response.ok) throw new Error(translations.value.broken.status(response.status))
  return (await response.json()) as PageConfiguration
}
