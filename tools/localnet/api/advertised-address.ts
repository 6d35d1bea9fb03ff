import { isIP, isIPv4, isIPv6 } from 'node:net'

/** The address by which a client reached the API. The client can reach the gateways at the same address. */
export interface AdvertisedAddress {
  /** The IP address that goes into packets, as a literal without brackets. */
  readonly ip: string
  /** The host name for the gateway's websocket URL, or null to use `ip`. */
  readonly hostname: string | null
}

const hostNameBytesMax = 253
const label = /^(?!-)[a-z0-9_-]{1,63}(?<!-)$/

/**
 * Derives the address to advertise to a client from its request.
 *
 * A browser may reach the same network as 127.0.0.1, a program as localhost, and a container by a service name, so the
 * response repeats the host of the request. A name goes into `hostname`, from which clients build the websocket URL.
 * Packets need an IP address, and the local address of the connection will do, because nodes are identified by their
 * mix port alone.
 * @param host The Host header.
 * @param localAddress The local address of the connection's socket.
 * @returns undefined if the header is missing, or is neither `name[:port]` nor `address[:port]`
 */
export function resolveAdvertisedAddress(
  host: string | undefined,
  localAddress: string | undefined,
): AdvertisedAddress | undefined {
  const name = hostWithoutPort(host ?? '')
  if (name === undefined) return undefined
  if (isIPv4(name)) return { ip: name, hostname: null }
  const inner = name.startsWith('[') && name.endsWith(']') ? name.slice(1, -1) : ''
  // Clients append the bare address to "ws://", but IPv6 needs brackets there. So the bracketed form is passed as the
  // host name.
  if (isIPv6(inner)) return inner.includes('%') ? undefined : { ip: inner, hostname: name }
  if (!isHostName(name)) return undefined
  return { ip: normalizeIpOrLoopback(localAddress), hostname: name }
}

function hostWithoutPort(host: string): string | undefined {
  const match = /^(\[[0-9a-f:.]+\]|[^:[\]]+)(?::(\d{1,5}))?$/i.exec(host)
  if (match === null || Number(match[2] ?? 0) > 65_535) return undefined
  return match[1]?.toLowerCase()
}

/**
 * Whether `name` is a host name: labels of letters, digits, hyphens and underscores (which container services use), and
 * not only digits and dots.
 */
function isHostName(name: string): boolean {
  if (name.length > hostNameBytesMax || /^[0-9.]+$/.test(name)) return false
  return name
    .replace(/\.$/, '')
    .split('.')
    .every((part) => label.test(part))
}

function normalizeIpOrLoopback(localAddress: string | undefined): string {
  const address = (localAddress ?? '').replace(/^::ffff:/, '').replace(/%.*$/, '')
  return isIP(address) === 0 ? '127.0.0.1' : address
}
