/** The path of the browser that tests and benchmarks drive: `ROOKERY_CHROMIUM`, or else Debian's Chromium. */
import process from 'node:process'
import type { LaunchOptions } from 'playwright-core'

export const browserPath = process.env.ROOKERY_CHROMIUM ?? '/usr/bin/chromium'

/** Arguments that let Chromium run as root, and keep its own background requests from leaving this machine. */
const browserArguments: readonly string[] = [
  '--no-sandbox',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
]

/** Returns the options for `launch` of playwright-core. */
export function chromiumLaunchOptions(...more: readonly string[]): LaunchOptions {
  return { executablePath: browserPath, args: [...browserArguments, ...more] }
}
