/** Connects as a place wants it, and makes a Rookery of both, in Node and in pages. */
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
  /** Undefined: nobody is asked. */
  readonly ways: Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'> | undefined
  /** Steers the carrier of `ways`, and becomes `traffic` of the Rookery. */
  readonly trafficControl?: ActiveNameParts['trafficControl']
  readonly options: CommonOptions
  /** Kept in the place once the invite has proved right. */
  readonly settings: Readonly<Record<string, string>>
  /** The place is opened again soon: what need not leave at once waits for that when this is closed. */
  readonly goesOn?: boolean
  readonly countChecks?: ActiveNameParts['countChecks']
  readonly signatures?: ActiveNameParts['signatures']
}

/** The caller closes the place when this throws. */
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

/** @param read `givenInvite` for one that is new @throws ClientError `invalid-input` */
export function readInvite(text: string, read: (text: string) => Invite = parseInvite): Invite {
  return asInvalidInput(() => read(text))
}

/** @throws ClientError `invalid-input` (there is none), `memory` (they are of two federations) */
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
