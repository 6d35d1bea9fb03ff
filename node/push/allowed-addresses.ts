/**
 * Decides which addresses this node sends push requests to. Clients supply the addresses, so only the push services of
 * browsers and those that the operator has configured are allowed. Otherwise a client could make the node send requests
 * to any host (SSRF).
 */
import { type LookupAddress, lookup } from 'node:dns'
import { BlockList, isIPv4, type LookupFunction } from 'node:net'

/** The hosts of the push services of Chrome and other Chromium browsers, Firefox, Safari, and Edge. */
const browserPushHosts: readonly RegExp[] = [
  /^fcm\.googleapis\.com$/,
  /^jmt\d{1,3}\.google\.com$/,
  /\.push\.services\.mozilla\.com$/,
  /\.push\.apple\.com$/,
  /\.notify\.windows\.com$/,
]

export type PushServiceKind =
  /** A browser's push service. It is reached over https only, and never at a local or private address. */
  | 'public'
  /** A push service that the operator has configured. It may be at any address. */
  | 'named'

/**
 * Classifies a push address.
 * @param configured The origins that the operator has configured.
 * @returns Undefined if no request may be sent to the address.
 */
export function classifyPushAddress(
  address: string,
  configured: readonly string[],
): PushServiceKind | undefined {
  if (!URL.canParse(address)) return undefined
  const { protocol, hostname, port, username, password, origin } = new URL(address)
  if (username !== '' || password !== '') return undefined
  // A `blob:` URL has the origin of the page that created it, but no request can be sent to it.
  if (protocol !== 'https:' && protocol !== 'http:') return undefined
  if (configured.includes(origin)) return 'named'
  const isBrowserService = browserPushHosts.some((one) => one.test(hostname))
  return isBrowserService && protocol === 'https:' && port === '' ? 'public' : undefined
}

/** The IPv4 ranges that are not public: this machine, private networks, and reserved addresses. */
const nonPublicIpv4 = new BlockList()
for (const [net, prefix] of [
  ...([
    ['0.0.0.0', 8],
    ['10.0.0.0', 8],
    ['100.64.0.0', 10],
    ['127.0.0.0', 8],
  ] as const),
  ...([
    ['169.254.0.0', 16],
    ['172.16.0.0', 12],
    ['192.0.0.0', 24],
    ['192.0.2.0', 24],
  ] as const),
  ...([
    ['192.88.99.0', 24],
    ['192.168.0.0', 16],
    ['198.18.0.0', 15],
  ] as const),
  ...([
    ['198.51.100.0', 24],
    ['203.0.113.0', 24],
    ['224.0.0.0', 3],
  ] as const),
] as const) {
  nonPublicIpv4.addSubnet(net, prefix, 'ipv4')
}
/**
 * The global unicast range of IPv6. The next list excludes its documentation range and the ranges that lead to IPv4
 * addresses.
 */
const globalIpv6 = new BlockList()
globalIpv6.addSubnet('2000::', 3, 'ipv6')
const nonPublicIpv6 = new BlockList()
nonPublicIpv6.addSubnet('2001::', 23, 'ipv6')
nonPublicIpv6.addSubnet('2001:db8::', 32, 'ipv6')
nonPublicIpv6.addSubnet('2002::', 16, 'ipv6')

export function isPublicAddress(address: string): boolean {
  if (isIPv4(address)) return !nonPublicIpv4.check(address, 'ipv4')
  return globalIpv6.check(address, 'ipv6') && !nonPublicIpv6.check(address, 'ipv6')
}

type Resolve = (
  host: string,
  options: { readonly all: true },
  done: (error: Error | null, addresses: LookupAddress[]) => void,
) => void

/**
 * Returns a DNS lookup that yields only public addresses. The connection uses the checked address, so DNS rebinding has
 * no effect.
 */
export function createPublicLookup(resolve: Resolve = lookup): LookupFunction {
  return (host, { all = false, family }, done) => {
    resolve(host, { all: true }, (error, found) => {
      if (error !== null) return done(error, [])
      const isWanted = (one: LookupAddress) => !family || family === one.family
      const addresses = found.filter((one) => isPublicAddress(one.address) && isWanted(one))
      const [first] = addresses
      if (first === undefined) return done(new Error(`${host} has no public address.`), [])
      if (all) done(null, addresses)
      else done(null, first.address, first.family)
    })
  }
}
