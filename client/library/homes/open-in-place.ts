/**
 * Connects to the federation with the keys of an open storage (`place`), and creates the Rookery. Node.js and browsers
 * both use it.
 */
import type { FederationInvite } from '../../../proto/invites/invite.js'
import { type Client, type ConnectOptions, connect } from '../../core/connect.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { createRookery } from '../create-rookery.js'
import { createListeners } from '../listeners.js'
import type { ActiveNameDeps } from '../messenger/active-name.js'
import { watchOwnNames } from '../own-names/watch-own-names.js'
import { recordProblem } from '../report/problems.js'
import type { CommonOptions, Rookery } from '../rookery.js'
import { givenOrStoredInvite, type InviteErrors } from './choose-invite.js'
import { parseEnteredInvite } from './entered-invite.js'
import { readInvite } from './read-invite.js'
import type { HomeStorage } from './storage-location.js'

export { readInvite }

export interface OpeningDeps {
  readonly place: HomeStorage
  readonly invite: FederationInvite
  /** The functions that open the mixnet transports. Undefined opens the Rookery offline. */
  readonly ways: Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'> | undefined
  /** Controls the transport that `ways` opens, and backs `Rookery.traffic`. */
  readonly trafficControl?: ActiveNameDeps['trafficControl']
  readonly options: CommonOptions
  /** Settings that are saved to the storage once a successful connection has proved the invite valid. */
  readonly settings: Readonly<Record<string, string>>
  /**
   * Whether the storage will be opened again soon, as by the chat page. If so, `close` does not wait for unsent
   * messages, which the next Rookery sends.
   */
  readonly reopensSoon?: boolean
  readonly countChecks?: ActiveNameDeps['countChecks']
  readonly signatures?: ActiveNameDeps['signatures']
}

/** Connects, and creates the Rookery. If this throws, the caller must close the storage. */
export async function openInPlace({
  place: storage,
  invite,
  ways,
  trafficControl,
  options,
  settings,
  reopensSoon: goesOn,
  countChecks,
  signatures,
}: OpeningDeps): Promise<Rookery> {
  const { timeoutMs, assurance, signal, onEvent } = options
  const listeners = createListeners(onEvent)
  const connecting =
    ways &&
    connect({
      ...ways,
      invite,
      keys: storage.keys,
      memory: await watchOwnNames(storage, listeners.tell, { mayUseKeys: true }),
      onEvent: listeners.tell,
      ...(signatures && { signatures }),
      ...(timeoutMs !== undefined && { timeoutMs }),
      ...(assurance !== undefined && { assurance }),
      ...(signal !== undefined && { signal }),
    })
  connecting?.catch((error: unknown) => recordProblem('connect', error))
  const client: Client | undefined = await connecting
  try {
    if (client !== undefined) await storage.saveSettings(settings)
    const { federationId } = invite
    return await createRookery({
      place: storage,
      client,
      trafficControl,
      federationId,
      options,
      listeners,
      reopensSoon: goesOn,
      countChecks,
      signatures,
    })
  } catch (error) {
    await client?.close()
    throw error
  }
}

/**
 * Returns the given invite, or else the stored one.
 * @throws ClientError `invalid-input` (there is neither), `memory` (they belong to different federations)
 */
export function resolveGivenOrStoredInvite(
  storage: Pick<HomeStorage, 'setting'>,
  given: string | undefined,
): string {
  const invite = given === undefined ? undefined : readInvite(given, parseEnteredInvite)
  return asInvalidInput(() => givenOrStoredInvite(storage.setting('invite'), invite, inviteErrors))
}

const inviteErrors: InviteErrors = {
  missing: () =>
    new ClientError(
      'invalid-input',
      'This home has not joined a federation yet. It needs an invite.',
    ),
  otherFederation(known) {
    const errorMessage = `This home belongs to federation ${known}. The invite is for another one.`
    return new ClientError('memory', errorMessage)
  },
}
