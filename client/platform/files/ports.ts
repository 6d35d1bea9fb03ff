/** Ports that a program of ours serves at: how others ask there, and why one cannot be had. */

export interface ServedPlace {
  /** The address that it listens on, without brackets. */
  readonly host: string
  readonly port: number
}

/** As this machine reaches it. */
export function urlOf({ host, port }: ServedPlace, scheme: 'http' | 'https' = 'http'): string {
  const isEverywhere = host === '0.0.0.0' || host === '::'
  return `${scheme}://${hostAndPort(isEverywhere ? '127.0.0.1' : host, port)}/`
}

export function hostAndPort(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`
}

/** @param code of the system's error @returns undefined for one that says nothing of the port */
export function portFault(code: string, { host, port }: ServedPlace): string | undefined {
  const sentences: Readonly<Record<string, string>> = {
    EADDRINUSE: `Port ${port} is taken by another program.`,
    EACCES: `You may not use port ${port}: take one from 1024.`,
    EADDRNOTAVAIL: `This machine has no address ${host}.`,
  }
  return sentences[code]
}
