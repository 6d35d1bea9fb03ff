/** The messenger of one of our names, with what a program needs beside it. */
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { Signatures } from '../../../proto/signatures/signatures.js'
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { systemClock, systemRandom } from '../../core/ports.js'
import { isOutOfReach } from '../../core/requests/failures.js'
import { deadlineIn } from '../../core/waiting.js'
import type { MessengerEvent } from '../../messaging/events.js'
import { FileTransfers, type FileTransfersParts } from '../../messaging/files/file-transfers.js'
import { orMemoryError, textsFirst } from '../../messaging/files/kept-files.js'
import { anyHome } from '../../messaging/groups/resync/absence.js'
import { type Addressees, createAddressees } from '../../messaging/mail/addressees.js'
import { createMail } from '../../messaging/mail/create-mail.js'
import { openMailbox } from '../../messaging/mail/mailbox.js'
import { type Messenger, type MessengerOptions, openMessenger } from '../../messaging/messenger.js'
import type { Timings } from '../../messaging/runtime/timings.js'
import type { MessageMemory } from '../../messaging/store/message-store.js'
import { removeOrphanedRows } from '../../messaging/store/orphaned-rows.js'
import type { HistoryTransfers } from '../history/history-transfers.js'
import type { Place } from '../homes/storage-location.js'
import { takeOverMarks } from './former-read-marks.js'
import { lateMailbox } from './late-mailbox.js'
import { offlineMail, offlineMailbox } from './offline.js'
import { type PendingWork, watchPendingWork } from './pending-work.js'
import { type ShownMarks, shownMarks } from './read-marks.js'

export interface MessagingParts {
  readonly place: Place
  /** Undefined: nobody can be reached. */
  readonly client: Client | undefined
  /** 32 bytes. */
  readonly federationId: Uint8Array
  readonly name: string
  /** Key of the place that may log in for the name. */
  readonly device: Uint8Array
  readonly timeoutMs: number
  readonly timings: Partial<Timings>
  /** Checked by plain JavaScript when undefined. */
  readonly signatures?: Signatures | undefined
  readonly isDirect?: boolean
  readonly fetchesPictures?: boolean
  /** It writes, and logs in only when it has to fetch. */
  readonly isWriting?: boolean
  readonly onEvent: (event: MessengerEvent) => void
  /** Ends the opening. */
  readonly signal: AbortSignal
}

export interface Messaging {
  readonly messenger: Messenger
  /** Key that it logs in with. */
  readonly device: Uint8Array
  readonly pending: PendingWork
  /** Closed with the messenger. */
  readonly files: FileTransfers
  /** Old messages that go to other devices of the name, or come from them. Loaded when somebody needs it; closed with the messenger. */
  readonly history: () => Promise<HistoryTransfers>
  readonly marks: ShownMarks
  /** When a home node had last given all that it kept, before this was opened; 0: never. */
  readonly readAtMs: number
}

/** The caller closes the messenger. @throws ClientError `not-owner`, and what `openMessenger` throws */
export async function openMessaging(parts: MessagingParts): Promise<Messaging> {
  const { place, name, device, federationId, timeoutMs, timings, isDirect, onEvent } = parts
  const [signer, opener] = [await place.keys.signer(device), await place.keys.opener(device)]
  if (signer === undefined || opener === undefined) {
    throw new ClientError('not-owner', `This device does not have a device key of '${name}'.`)
  }
  const memory = await place.messages(name, device)
  await takeOverMarks(place, name, memory)
  await removeOrphanedRows(memory)
  const homes = (await memory.all('homes')).filter(({ key }) => key !== anyHome)
  const readAtMs = Math.max(0, ...homes.map((home) => home.readAtMs))
  const pending = await watchPendingWork(memory, timings.loginPatienceMs)
  const addressees = parts.client && createAddressees(contextOf(parts.client))
  let files: FileTransfers | undefined
  const messenger = await openMessenger({
    ...waysOf(parts, addressees),
    name,
    device: { signer, opener },
    memory: textsFirst(pending.memory, async () => (await files?.makeRoom()) ?? false),
    federationId,
    onEvent,
    signatures: parts.signatures ?? portableSignatures,
    pace: { callTimeoutMs: timeoutMs, ...timings },
    ...(isDirect !== undefined && { isDirect }),
  })
  const homesOf = homesAsked(parts, addressees)
  files = await openFiles(parts, messenger, memory, homesOf)
  const history = historyOf(parts, messenger, memory, homesOf)
  const marks = shownMarks(memory, (keys) => noteShown(messenger, keys))
  return { messenger, device, pending, files, history, marks, readAtMs }
}

type HomesOf = FileTransfersParts['homesOf']

/** Home nodes of a name; of those that are remembered, when nobody can be asked. */
function homesAsked(
  { place, timeoutMs }: MessagingParts,
  addressees: Addressees | undefined,
): HomesOf {
  const remembered = async (owner: string) =>
    (await place.memory.loadCertificate(owner))?.registration.homeNodes ?? []
  return async (owner, { clock, signal }) => {
    try {
      const deadline = deadlineIn(clock, timeoutMs, signal)
      const found = await addressees?.find(owner, deadline)
      if (found !== undefined) return found.homeNodes
    } catch (error) {
      if (!isOutOfReach(error)) throw error
      const known = await remembered(owner)
      if (known.length > 0) return known
      throw error
    }
    return remembered(owner)
  }
}

function historyOf(
  { client, name, onEvent }: MessagingParts,
  messenger: Messenger,
  memory: MessageMemory,
  homesOf: HomesOf,
): Messaging['history'] {
  let opening: Promise<HistoryTransfers> | undefined
  const open = async () => {
    const { HistoryTransfers } = await import('../history/history-transfers.js')
    return new HistoryTransfers({
      name,
      messenger,
      memory: orMemoryError(memory),
      homesOf,
      context: client && contextOf(client),
      clock: systemClock,
      random: systemRandom,
      tell: onEvent,
    })
  }
  closeFirst(messenger, async () => (await opening?.catch(() => undefined))?.close())
  return () => {
    // A page may have no way to its scripts just now.
    opening ??= open().catch((error: unknown) => {
      opening = undefined
      throw error
    })
    return opening
  }
}

/** Before the messenger, which they use. */
function closeFirst(messenger: Messenger, closeOther: () => Promise<unknown>): void {
  const { close } = messenger
  Object.assign(messenger, {
    async close() {
      await closeOther()
      await close()
    },
  } satisfies Partial<Messenger>)
}

/** A text that is read while the messenger closes goes as one that nobody has read. */
async function noteShown(messenger: Messenger, keys: readonly string[]): Promise<void> {
  try {
    await messenger.noteShown(keys)
  } catch (error) {
    if (!(error instanceof ClientError && error.code === 'closed')) throw error
  }
}

async function openFiles(
  { client, name, fetchesPictures = false }: MessagingParts,
  messenger: Messenger,
  memory: MessageMemory,
  homesOf: HomesOf,
): Promise<FileTransfers> {
  const files = await FileTransfers.open({
    name,
    messenger,
    memory,
    context: client && contextOf(client),
    clock: systemClock,
    random: systemRandom,
    fetchesPictures,
    homesOf,
  })
  // They note with their texts what became of them.
  closeFirst(messenger, () => files.close())
  return files
}

function waysOf(
  { client, timeoutMs, signal, isWriting }: MessagingParts,
  addressees: Addressees | undefined,
): Pick<
  MessengerOptions,
  'mail' | 'openMailbox' | 'clock' | 'timeMs' | 'earliestTimeMs' | 'random'
> {
  if (client === undefined) {
    const ports = { clock: systemClock, random: systemRandom }
    return { mail: offlineMail, openMailbox: async () => offlineMailbox, ...ports }
  }
  const context = contextOf(client)
  const { clock, random } = context
  return {
    mail: createMail(context, addressees),
    clock,
    random,
    timeMs: () => context.federation.timeMs,
    earliestTimeMs: () => context.federation.earliestTimeMs,
    async openMailbox(options) {
      const open = () =>
        openMailbox(context, { ...options, addressees }, deadlineIn(clock, timeoutMs, signal))
      return isWriting ? lateMailbox(open) : open()
    },
  }
}
