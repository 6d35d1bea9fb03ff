/** Opens a URL in the user's default browser. */
import { spawn } from 'node:child_process'

const openers: Readonly<Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>>> = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
}

/**
 * Starts the system's URL opener, without waiting for it.
 * @param onFailure Called if the opener is missing or exits with an error.
 */
export function openUrlInBrowser(url: string, onFailure: () => void): void {
  const [program, ...args] = openers[process.platform] ?? ['xdg-open']
  const child = spawn(program, [...args, url], {
    stdio: 'ignore',
    windowsHide: true,
    // The child is detached so that Ctrl-C in the terminal does not end the browser.
    detached: process.platform !== 'win32',
  })
  child.once('error', onFailure)
  child.once('exit', (code) => {
    if (code !== 0) onFailure()
  })
  child.unref()
}
