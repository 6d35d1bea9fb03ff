/** The entry point `rookery/names` in Node.js: a light client for programs that need only names. docs/names.md is the manual. */
import { object } from '../../proto/basics/input-validators.js'
import type { CarrierConfiguration } from '../mixnet/open-carrier.js'
import type { NameResolver, ResolverOptions } from './interface/resolver.js'

export * from './names-common.js'

/** The options of `openNames`. */
export interface NamesOptions extends ResolverOptions {
  /** How to connect to the mixnet. The default is the public Nym network. In a browser it is a `PageMixnet`, and is required. */
  readonly mixnet?: CarrierConfiguration | undefined
}

/**
 * Connects to a federation, without a home, a passphrase or a name.
 * @throws ClientError `invalid-input`, `unreachable`, `timeout`, `misbehaviour`
 */
export async function openNames(given: NamesOptions): Promise<NameResolver> {
  const { openResolver, validateResolverOptions } = await import('./records/open-resolver.js')
  const { assertValidMixnet, createTransportFactories } = await import('./homes/mixnet.js')
  const { mixnet = { kind: 'nym' }, ...options } = validateResolverOptions(given, object)
  assertValidMixnet(mixnet)
  // The portable verifier would grow the heap by about 30 MB.
  const { nodeSignatures: signatures } = await import('../platform/native/signature-verifier.js')
  return openResolver(
    { ...options, signatures },
    createTransportFactories(mixnet, undefined, options.timeoutMs),
  )
}
