/** Describes the platform for a problem report or a device name, coarsely enough that many users share the description. */

interface PlatformGlobals {
  readonly process?: {
    readonly versions?: { readonly node?: string | undefined } | undefined
    readonly platform?: string | undefined
    readonly arch?: string | undefined
  }
  readonly navigator?: { readonly userAgent?: string | undefined }
}

/** Patterns for the user agent. The first match wins, because each browser also claims to be some of those below it. */
const browsers = [
  ['Edge', /Edg\w*\/(\d+)/],
  ['Opera', /OPR\/(\d+)/],
  ['Samsung Internet', /SamsungBrowser\/(\d+)/],
  ['Firefox', /(?:Firefox|FxiOS)\/(\d+)/],
  ['Chrome', /(?:Chrome|CriOS)\/(\d+)/],
  ['Safari', /Version\/(\d+).* Safari\//],
] as const

const systems = [
  ['Android', /Android/],
  ['iOS', /iPhone|iPad/],
  ['Windows', /Windows/],
  ['macOS', /Macintosh/],
  ['ChromeOS', /CrOS/],
  ['Linux', /Linux/],
] as const

/** Returns the runtime with its version, and the operating system. Pass `globalThis` as the argument. */
export function describeRuntimeAndOs({ process, navigator }: PlatformGlobals): string {
  const node = process?.versions?.node
  if (node !== undefined) return `Node.js ${node}, ${process?.platform} ${process?.arch}`
  const { userAgent = '' } = navigator ?? {}
  // Keep only the browser and the system, because the rest of the user agent may identify the device.
  const browser = browsers.flatMap(([name, pattern]) => {
    const found = pattern.exec(userAgent)
    return found === null ? [] : [`${name} ${found[1]}`]
  })
  const system = systems.find(([, pattern]) => pattern.test(userAgent))
  return `${browser[0] ?? 'an unknown browser'}, ${system?.[0] ?? 'an unknown system'}`
}

const nodeSystems: Readonly<Record<string, string>> = {
  darwin: 'macOS',
  linux: 'Linux',
  win32: 'Windows',
}

/** Returns a name such as "Firefox (Android)", which needs no translation and stays true after an update. */
export function defaultDeviceName({ process, navigator }: PlatformGlobals): string {
  const { platform = '', versions } = process ?? {}
  if (versions?.node !== undefined) return `Terminal (${nodeSystems[platform] ?? platform})`
  const [browser = 'Browser', system] = [browsers, systems].map(
    (list) => list.find(([, pattern]) => pattern.test(navigator?.userAgent ?? ''))?.[0],
  )
  return system === undefined ? browser : `${browser} (${system})`
}
