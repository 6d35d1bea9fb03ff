/**
 * Opens the messenger of one of the user's names, with the services around it: file transfers, history transfers, read
 * marks and the tracking of unsent work.
 */
import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import { deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { systemClock, systemRandom } from '../../core/ports.js'
import { isUnreachableError } from '../../core/requests/failures.js'
import type { MessengerEvent } from '../../messaging/events.js'
import { FileTransfers, type FileTransfersDeps } from '../../messaging/files/file-transfers.js'
import { withCacheEviction, withStoreErrors } from '../../messaging/files/local-files.js'
import { anyHomeNodeKey } from '../../messaging/groups/resync/absence.js'
import { removeOrphanedRows } from '../../messaging/legacy/orphaned-rows.js'
import { createMail } from '../../messaging/mail/create-mail.js'
import { openMailbox } from '../../messaging/mail/mailbox.js'
import {
  createRecipientDirectory,
  type RecipientDirectory,
} from '../../messaging/mail/recipient-directory.js'
import { type Messenger, type MessengerOptions, openMessenger } from '../../messaging/messenger.js'
import type { Timings } from '../../messaging/runtime/timings.js'
import type { MessageStore } from '../../messaging/store/message-store.js'
import type { HistoryTransfers } from '../history/history-transfers.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { defaultDeviceName } from '../report/platform.js'
import { recordProblem } from '../report/problems.js'
import { createLazyMailbox } from './lazy-mailbox.js'
import { migrateReadMarks } from './migrate-read-marks.js'
import { offlineMail, offlineMailbox } from './offline.js'
import { type PendingWork, watchPendingWork } from './pending-work.js'
import { createReadMarks, type ReadMarks } from './read-marks.js'

export interface MessagingDeps {
  readonly place: HomeStorage
  /** Undefined when offline. */
  readonly client: Client | undefined
  /** The id of the federation, 32 bytes. */
  readonly federationId: Uint8Array
  readonly name: string
  /** The public key with which this device logs in as the name. */
  readonly device: Uint8Array
  readonly timeoutMs: number
  readonly timings: Partial<Timings>
  /** Verifies signatures. Defaults to the implementation in plain JavaScript. */
  readonly signatures?: SignatureVerifier | undefined
  readonly isDirect?: boolean
  readonly fetchesPictures?: FileTransfersDeps['fetchesPictures']
  /** Whether this is a send-only command, which logs in only if it has to fetch. */
  readonly isWriting?: boolean
  readonly onEvent: (event: MessengerEvent) => void
  /** Aborts the opening. */
  readonly signal: AbortSignal
}

export interface MessagingServices {
  readonly messenger: Messenger
  /** The public key with which this device logs in. */
  readonly device: Uint8Array
  readonly pending: PendingWork
  /** The uploads and downloads of files. They are closed with the messenger. */
  readonly files: FileTransfers
  /**
   * Returns the history transfers to and from the name's other devices. They are loaded on first use, and closed with
   * the messenger.
   */
  readonly history: () => Promise<HistoryTransfers>
  readonly marks: ReadMarks
  /** The last time before this run at which a mailbox was fetched completely. 0 if that has never happened. */
  readonly readAtMs: number
}

/**
 * Opens the messenger and its services. The caller must close the messenger.
 * @throws ClientError `not-owner`, and the errors of `openMessenger`
 */
export async function openMessaging(deps: MessagingDeps): Promise<MessagingServices> {
  const { place: storage, name, device, federationId, timeoutMs, timings, isDirect, onEvent } = deps
  const [signer, opener] = [await storage.keys.signer(device), await storage.keys.opener(device)]
  if (signer === undefined || opener === undefined) {
    throw new ClientError('not-owner', `This device does not have a device key of '${name}'.`)
  }
  const memory = await storage.messages(name, device)
  await migrateReadMarks(storage, name, memory)
  await removeOrphanedRows(memory)
  const homes = (await memory.all('homes')).filter(({ key }) => key !== anyHomeNodeKey)
  const readAtMs = Math.max(0, ...homes.map((home) => home.readAtMs))
  const pending = await watchPendingWork(memory, timings.loginPatienceMs)
  const recipients = deps.client && createRecipientDirectory(contextOf(deps.client))
  let files: FileTransfers | undefined
  const messenger = await openMessenger({
    ...messengerTransportOf(deps, recipients),
    name,
    device: { signer, opener },
    deviceName: defaultDeviceName(globalThis),
    memory: withCacheEviction(pending.memory, async () => (await files?.clearCache()) ?? false),
    federationId,
    onEvent,
    signatures: deps.signatures ?? portableSignatures,
    pace: { callTimeoutMs: timeoutMs, ...timings },
    ...(isDirect !== undefined && { isDirect }),
  })
  const homesOf = createHomeNodeResolver(deps, recipients)
  files = await openFileTransfers(deps, messenger, memory, homesOf)
  const history = lazyHistoryTransfers(deps, messenger, memory, homesOf)
  const marks = createReadMarks(memory, (keys) => reportReadToStartExpiry(messenger, keys))
  return { messenger, device, pending, files, history, marks, readAtMs }
}

type HomeNodeResolver = FileTransfersDeps['homesOf']

/**
 * Returns a function that looks up the home nodes of a name. If no node can be reached, it falls back to the locally
 * stored registration.
 */
function createHomeNodeResolver(
  { place: storage, timeoutMs }: MessagingDeps,
  recipients: RecipientDirectory | undefined,
): HomeNodeResolver {
  const storedHomeNodes = async (owner: string) =>
    (await storage.memory.loadCertificate(owner))?.registration.homeNodes ?? []
  return async (owner, { clock, signal }) => {
    try {
      const deadline = deadlineIn(clock, timeoutMs, signal)
      const found = await recipients?.find(owner, deadline)
      if (found !== undefined) return found.homeNodes
    } catch (error) {
      if (!isUnreachableError(error)) throw error
      const known = await storedHomeNodes(owner)
      if (known.length > 0) return known
      throw error
    }
    return storedHomeNodes(owner)
  }
}

function lazyHistoryTransfers(
  { client, name, onEvent }: MessagingDeps,
  messenger: Messenger,
  memory: MessageStore,
  homesOf: HomeNodeResolver,
): MessagingServices['history'] {
  let opening: Promise<HistoryTransfers> | undefined
  const open = async () => {
    const { HistoryTransfers } = await import('../history/history-transfers.js')
    return new HistoryTransfers({
      name,
      messenger,
      memory: withStoreErrors(memory),
      homesOf,
      context: client && contextOf(client),
      clock: systemClock,
      random: systemRandom,
      tell: onEvent,
    })
  }
  closeBeforeMessenger(messenger, async () => (await opening?.catch(() => undefined))?.close())
  return () => {
    // Do not cache a failure: a web page may be unable to load its scripts at the moment.
    opening ??= open().catch((error: unknown) => {
      opening = undefined
      throw error
    })
    return opening
  }
}

/** Makes the messenger's `close` first close a service that uses the messenger. */
function closeBeforeMessenger(messenger: Messenger, closeOther: () => Promise<unknown>): void {
  const { close } = messenger
  Object.assign(messenger, {
    async close() {
      await closeOther()
      await close()
    },
  } satisfies Partial<Messenger>)
}

/**
 * Reports read messages to the messenger, which starts their expiry timers. A message that is read while the messenger
 * closes expires like an unread one.
 */
async function reportReadToStartExpiry(
  messenger: Messenger,
  keys: readonly string[],
): Promise<void> {
  try {
    await messenger.noteShown(keys)
  } catch (error) {
    if (!(error instanceof ClientError && error.code === 'closed')) throw error
  }
}

async function openFileTransfers(
  { client, name, fetchesPictures = false }: MessagingDeps,
  messenger: Messenger,
  memory: MessageStore,
  homesOf: HomeNodeResolver,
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
    onProblem: recordProblem,
  })
  // File transfers record their outcome in their messages, so they must be closed before the messenger.
  closeBeforeMessenger(messenger, () => files.close())
  return files
}

function messengerTransportOf(
  { client, timeoutMs, signal, isWriting }: MessagingDeps,
  recipients: RecipientDirectory | undefined,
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
    mail: createMail(context, recipients),
    clock,
    random,
    timeMs: () => context.federation.timeMs,
    earliestTimeMs: () => context.federation.earliestTimeMs,
    async openMailbox(options) {
      const open = () =>
        openMailbox(
          context,
          { ...options, addressees: recipients },
          deadlineIn(clock, timeoutMs, signal),
        )
      return isWriting ? createLazyMailbox(open) : open()
    },
  }
}
