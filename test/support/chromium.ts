/** Detects whether a browser is available for tests. */
import { existsSync } from 'node:fs'
import { browserPath } from '../../tools/bench/chromium.js'

export { chromiumLaunchOptions } from '../../tools/bench/chromium.js'

/** The `skip` option of `t.test` for tests that need Chromium: the reason to skip them, or false. */
export const skip = existsSync(browserPath)
  ? false
  : `no Chromium at ${browserPath} (set ROOKERY_CHROMIUM)`
