import type { LaunchOptions } from 'playwright-core'
import { chromiumLaunchOptions } from '../support/chromium.js'

/** Even without a screen, Chromium renders its address bar for each context, which takes a second of processor time. */
const addressBarFeatures = ['InitialWebUI', 'WebUIOmniboxAimPopup', 'WebUIOmniboxPopup']

/** Playwright disables these. Chromium reads only the last `--disable-features`, so they are repeated here. */
const playwrightFeatures = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
]

/** Returns `chromiumLaunchOptions` for a browser that opens contexts cheaply. */
export function launchOptions(...args: readonly string[]): LaunchOptions {
  const disabled = [...addressBarFeatures, ...playwrightFeatures]
  return chromiumLaunchOptions(`--disable-features=${disabled.join()}`, ...args)
}
