/**
 * Chooses the mixnet configuration of a command from its options, or else from the settings that the home was created
 * with.
 */
import { checkCarrierConfiguration, type Home, parseStoredMixnet } from '../library/home.js'
import type { CarrierConfiguration } from '../library/index.js'
import { UsageError } from '../rpc/failures.js'
import type { MixnetOptions } from './mixnet-options.js'

/**
 * Merges the options with the stored configuration. The options take precedence, and stored addresses are used only for
 * the same kind of mixnet.
 * @throws UsageError for contradictory options; CarrierError `configuration` for malformed values
 */
export function mergeMixnetConfiguration(
  { mixnet, mixnetApi, nymClient, gateway, tls, traffic }: MixnetOptions,
  stored: CarrierConfiguration | undefined,
): CarrierConfiguration {
  const impliedKind = nymClient === undefined ? (stored?.kind ?? 'nym') : 'nym-client'
  const kind = mixnet ?? impliedKind
  if (nymClient !== undefined && kind !== 'nym-client') {
    throw new UsageError(`--nym-client only works with --mixnet nym-client, not with ${kind}.`)
  }
  if (mixnetApi !== undefined && kind === 'nym-client') {
    throw new UsageError(
      '--mixnet-api only works with --mixnet nym or local; a nym-client has its own.',
    )
  }
  if ((gateway !== undefined || tls !== undefined) && kind === 'nym-client') {
    throw new UsageError(
      '--gateway and --tls only work with --mixnet nym or local; a nym-client has its own.',
    )
  }
  if (traffic !== undefined && kind === 'nym-client') {
    throw new UsageError(
      '--traffic only works with --mixnet nym or local; a nym-client has no traffic modes.',
    )
  }
  const configuration = {
    ...(stored?.kind === kind ? stored : {}),
    kind,
    ...(mixnetApi === undefined ? {} : { apiUrl: mixnetApi }),
    ...(gateway === undefined ? {} : { preferredGateway: gateway }),
    ...(tls === undefined ? {} : { forceTls: tls }),
    ...(traffic === undefined ? {} : { trafficMode: traffic }),
    ...(nymClient === undefined ? {} : { url: nymClient }),
  }
  if (kind === 'local' && !('apiUrl' in configuration)) {
    throw new UsageError(
      '--mixnet local needs --mixnet-api, for example http://127.0.0.1:8000/api.',
    )
  }
  checkCarrierConfiguration(configuration)
  return configuration
}

/** Returns the mixnet configuration that the home has saved, if any. @throws CarrierError `configuration` */
export function savedMixnetConfigOf(home: Home): CarrierConfiguration | undefined {
  const stored = home.setting('mixnet')
  return stored === undefined ? undefined : parseStoredMixnet(stored)
}
