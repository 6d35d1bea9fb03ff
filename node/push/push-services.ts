/**
 * Which addresses this node sends rings to. Clients name them, so only those of browsers' makers count, and of services that
 * the operator has named: nobody can make a node ask any other computer for something.
 */
import { type LookupAddress, lookup } from 'node:dns'
import { BlockList, isIPv4, type LookupFunction } from 'node:net'

/** Of Chrome and those built on it, Firefox, Safari, and Edge. */
const makers: readonly RegExp[] = [
  /^fcm\.googleapis\.com$/,
  /^jmt\d{1,3}\.google\.com$/,
  /\.push\.services\.mozilla\.com$/,
  /\.push\.apple\.com$/,
  /\.notify\.windows\.com$/,
]

export type PushService =
  /** Of a browser's maker: by https, and never in this or another private network. */
  | 'public'
  /** The operator says where it is. */
  | 'named'

/**
 * @param named origins that the operator has named
 * @returns undefined: nothing is sent there
 */
export function pushServiceOf(address: string, named: readonly string[]): PushService | undefined {
  if (!URL.canParse(address)) return undefined
  const { protocol, hostname, port, username, password, origin } = new URL(address)
  if (username !== '' || password !== '') return undefined
  // A `blob:` address has the origin of the page that it is of, and nothing can be sent there.
  if (protocol !== 'https:' && protocol !== 'http:') return undefined
  if (named.includes(origin)) return 'named'
  const isOfMaker = makers.some((one) => one.test(hostname))
  return isOfMaker && protocol === 'https:' && port === '' ? 'public' : undefined
}

/** What no computer on the internet has: this machine, private networks, and what is reserved. */
const elsewhere = new BlockList()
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
  elsewhere.addSubnet(net, prefix, 'ipv4')
}
/** All that is given out of IPv6, but for examples and for what leads to an IPv4 address. */
const given = new BlockList()
given.addSubnet('2000::', 3, 'ipv6')
const leadingElsewhere = new BlockList()
leadingElsewhere.addSubnet('2001::', 23, 'ipv6')
leadingElsewhere.addSubnet('2001:db8::', 32, 'ipv6')
leadingElsewhere.addSubnet('2002::', 16, 'ipv6')

export function isPublicAddress(address: string): boolean {
  if (isIPv4(address)) return !elsewhere.check(address, 'ipv4')
  return given.check(address, 'ipv6') && !leadingElsewhere.check(address, 'ipv6')
}

type Resolve = (
  host: string,
  options: { readonly all: true },
  done: (error: Error | null, addresses: LookupAddress[]) => void,
) => void

/** Finds public addresses only. The connection goes to what was checked, not to what the name says a moment later. */
export function publicLookup(resolve: Resolve = lookup): LookupFunction {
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
