/** The entry point `rookery/names` in browsers. docs/names.md is the manual. */
import { ClientError } from '../core/errors.js'
import type { NameResolver, ResolverOptions } from './interface/resolver.js'
import type { PageMixnet } from './page/transports.js'

export * from './names-common.js'

/** The options of `openNames`. */
export interface NamesOptions extends ResolverOptions {
  readonly mixnet: PageMixnet
}

/**
 * Connects to a federation, without a home, a passphrase or a name.
 * @throws ClientError `invalid-input`, `unreachable`, `timeout`, `misbehaviour`
 */
export async function openNames(given: NamesOptions): Promise<NameResolver> {
  const [resolver, transports, { pageMixnetSchema }, { TrafficControl }] = await Promise.all([
    import('./records/open-resolver.js'),
    import('./page/transports.js'),
    import('./option-schemas.js'),
    import('../mixnet/traffic-modes.js'),
  ])
  const { mixnet, ...options } = resolver.validateResolverOptions(given, pageMixnetSchema)
  if (mixnet === undefined)
    throw new ClientError('invalid-input', 'In a web page, openNames needs the option mixnet.')
  const trafficControl = new TrafficControl(transports.pageTrafficMode(mixnet))
  const { openCarrier } = transports.browserTransportFactories(mixnet, undefined, {
    trafficControl,
    timeoutMs: options.timeoutMs,
  })
  return resolver.openResolver(options, { openCarrier, trafficControl })
}
