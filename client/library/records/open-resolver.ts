/** Connects the light client of `rookery/names`, which keeps what it has verified in memory. */
import {
  callback,
  type InputValidator,
  milliseconds,
  optionsObjectValidator,
  signal,
  text,
} from '../../../proto/basics/input-validators.js'
import { type ConnectOptions, connect, contextOf, timeoutMsDefault } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { discoverMemberAddresses } from '../../core/nodes/discover-members.js'
import type { OpenCarrier } from '../../core/ports.js'
import { rookeryCalls } from '../call-descriptions.js'
import { parseEnteredInvite } from '../homes/entered-invite.js'
import { readInvite } from '../homes/read-invite.js'
import type { NameResolver, ResolverOptions } from '../interface/resolver.js'
import { validateArgument, validateOptions, wrapMethodsWithValidation } from '../validate-calls.js'
import { createNameQueries } from './name-queries.js'
import type { Settings } from './resolve.js'

interface ResolverTransport {
  readonly openCarrier: OpenCarrier
  readonly trafficControl?: { noteActivity(): void } | undefined
}

/** @throws ClientError `invalid-input` */
export function validateResolverOptions<Options extends ResolverOptions>(
  given: Options,
  mixnet: InputValidator,
): Options {
  const kinds = { invite: text, mixnet, timeoutMs: milliseconds, signal, onEvent: callback }
  const options = validateOptions(optionsObjectValidator(kinds), given, 'openNames()')
  validateArgument(text, options.invite, "The option 'invite' of openNames()")
  readInvite(options.invite, parseEnteredInvite)
  return options
}

export async function openResolver(
  options: Omit<ConnectOptions, 'openCarrier'>,
  { openCarrier, trafficControl }: ResolverTransport,
): Promise<NameResolver> {
  const { timeoutMs = timeoutMsDefault } = options
  const client = await connect({ ...options, openCarrier })
  try {
    const { federation, clock } = contextOf(client)
    await discoverMemberAddresses(federation, deadlineIn(clock, federation.doubtMs, options.signal))
  } catch (error) {
    await client.close()
    throw error
  }
  const resolver: NameResolver = {
    client,
    lookup: client.lookup,
    ...createNameQueries(client, createSettingsInMemory(), timeoutMs),
    close: client.close,
    [Symbol.asyncDispose]: client.close,
  }
  const { lookup, resolve, watch, verify } = rookeryCalls
  return wrapMethodsWithValidation(resolver, { lookup, resolve, watch, verify }, () =>
    trafficControl?.noteActivity(),
  )
}

function createSettingsInMemory(): Settings {
  const values = new Map<string, string>()
  return {
    setting: (key) => values.get(key),
    saveSettings(changed) {
      for (const [key, value] of Object.entries(changed)) values.set(key, value)
    },
  }
}
