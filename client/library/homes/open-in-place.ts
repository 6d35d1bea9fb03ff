/**
 * Connects to the federation with the keys of an open storage (`place`), and creates the Rookery. Node.js and browsers
 * both use it.
 */
import { RefusedError } from '../../../proto/errors.js'
import { type Invite, parseInvite } from '../../../proto/invites/invite.js'
import { type Client, type ConnectOptions, connect } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { createRookery } from '../create-rookery.js'
import { createListeners } from '../listeners.js'
import type { ActiveNameParts } from '../messenger/active-name.js'
import { noteProblem } from '../report/problems.js'
import type { CommonOptions, Rookery } from '../rookery.js'
import { givenInvite } from './given-invite.js'
import { type InviteFaults, inviteFor } from './invite-for.js'
import type { Place } from './storage-location.js'

export interface OpeningParts {
  readonly place: Place
  readonly invite: Invite
  /** The functions that open the mixnet transports. Undefined opens the Rookery offline. */
  readonly ways: Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'> | undefined
  /** Controls the transport that `ways` opens, and backs `Rookery.traffic`. */
  readonly trafficControl?: ActiveNameParts['trafficControl']
  readonly options: CommonOptions
  /** Settings that are saved to the storage once a successful connection has proved the invite valid. */
  readonly settings: Readonly<Record<string, string>>
  /**
   * Whether the storage will be opened again soon, as by the chat page. If so, `close` does not wait for unsent
   * messages, which the next Rookery sends.
   */
  readonly goesOn?: boolean
  readonly countChecks?: ActiveNameParts['countChecks']
  readonly signatures?: ActiveNameParts['signatures']
}

/** Connects, and creates the Rookery. If this throws, the caller must close the storage. */
export async function openInPlace({
  place,
  invite,
  ways,
  trafficControl,
  options,
  settings,
  goesOn,
  countChecks,
  signatures,
}: OpeningParts): Promise<Rookery> {
  const { timeoutMs, assurance, signal, onEvent } = options
  const listeners = createListeners(onEvent)
  const connecting =
    ways &&
    connect({
      ...ways,
      invite,
      keys: place.keys,
      memory: place.memory,
      onEvent: listeners.tell,
      ...(signatures && { signatures }),
      ...(timeoutMs !== undefined && { timeoutMs }),
      ...(assurance !== undefined && { assurance }),
      ...(signal !== undefined && { signal }),
    })
  connecting?.catch((error: unknown) => noteProblem('connect', error))
  const client: Client | undefined = await connecting
  try {
    if (client !== undefined) await place.saveSettings(settings)
    const { federationId } = invite
    return await createRookery({
      place,
      client,
      trafficControl,
      federationId,
      options,
      listeners,
      goesOn,
      countChecks,
      signatures,
    })
  } catch (error) {
    await client?.close()
    throw error
  }
}

/**
 * Parses an invite, and reports a malformed one as a ClientError.
 * @param parse The parser. Pass `parseEnteredInvite` for an invite that the user has just entered.
 * @throws ClientError `invalid-input`
 */
export function readInvite(text: string, read: (text: string) => Invite = parseInvite): Invite {
  return asInvalidInput(() => read(text))
}

/**
 * Returns the given invite, or else the stored one.
 * @throws ClientError `invalid-input` (there is neither), `memory` (they belong to different federations)
 */
export function inviteOf(place: Pick<Place, 'setting'>, given: string | undefined): string {
  const invite = given === undefined ? undefined : readInvite(given, givenInvite)
  return asInvalidInput(() => inviteFor(place.setting('invite'), invite, inviteFaults))
}

const inviteFaults: InviteFaults = {
  missing: () =>
    new ClientError(
      'invalid-input',
      'This home has not joined a federation yet. It needs an invite.',
    ),
  otherFederation(known) {
    const sentence = `This home belongs to federation ${known}. The invite is for another one.`
    return new ClientError('memory', sentence)
  },
}

function asInvalidInput<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-input', error.message)
    throw error
  }
}
