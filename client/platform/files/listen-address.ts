/** Helpers for listening TCP ports: the URL of a local server, and messages for errors in binding a port. */

export interface ListenAddress {
  /** The address that the server listens on. IPv6 addresses have no brackets. */
  readonly host: string
  readonly port: number
}

/** Returns the URL at which this machine reaches the server. */
export function localServerUrl(
  { host, port }: ListenAddress,
  scheme: 'http' | 'https' = 'http',
): string {
  const isWildcard = host === '0.0.0.0' || host === '::'
  return `${scheme}://${hostAndPort(isWildcard ? '127.0.0.1' : host, port)}/`
}

export function hostAndPort(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`
}

/**
 * Returns a message for an error in binding a port, or undefined if the error is not about the port or address.
 * @param code The system's error code, such as `EADDRINUSE`.
 */
export function describePortError(code: string, { host, port }: ListenAddress): string | undefined {
  const messages: Readonly<Record<string, string>> = {
    EADDRINUSE: `Port ${port} is taken by another program.`,
    EACCES: `You may not use port ${port}: take one from 1024.`,
    EADDRNOTAVAIL: `This machine has no address ${host}.`,
  }
  return messages[code]
}
