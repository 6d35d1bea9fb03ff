/**
 * A node's nymCHAT server on a real store and driver, in a single-node federation. Instead of using a transport, it
 * collects the frames that it sends in a list.
 */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { createDriver } from '../../cluster/driver.js'
import type { Driver, StoredCertificate, Timers } from '../../cluster/ports.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { cacheP256Point, nodeSignatures } from '../../node/keys/signatures.js'
import { createLiveFederation, type Federation } from '../../node/membership/federation.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import {
  defaultNymchatSettings,
  type NymchatDeps,
  type NymchatMailbox,
  type NymchatSettings,
} from '../../node/nymchat/ports.js'
import { createProofOfWorkSolver } from '../../node/nymchat/proof-of-work.js'
import { openReplyKey } from '../../node/nymchat/reply-key.js'
import { createNymchatServer, type NymchatServer } from '../../node/nymchat/server.js'
import { lockDirectoryAndOpenStores } from '../../node/open-stores.js'
import { defaultSettings } from '../../node/settings.js'
import { ShutdownSequence } from '../../node/shutdown.js'
import { realTimers } from '../../node/timers.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { createTemporaryFolder } from '../bench/temporary-folder.js'
import { createMemoryMailbox, type MemoryMailbox } from './memory-mailbox.js'

export interface SentFrame {
  readonly senderTag: string
  readonly text: string
}

export interface NymchatWorld {
  readonly server: NymchatServer
  readonly federation: Federation
  readonly mailbox: MemoryMailbox
  readonly replyKey: Signer
  readonly newest: (name: string) => StoredCertificate | undefined
  readonly faults: readonly unknown[]
  /**
   * Passes a frame to the server.
   * @returns the frames that the server sent until it had handled this one, in order, to any tag
   */
  handleFrame(frame: string | Uint8Array, senderTag: string): Promise<SentFrame[]>
  /** Returns and clears the frames that the server has sent since they were last returned. */
  said(): SentFrame[]
  close(): Promise<void>
}

export interface WorldOptions {
  readonly admissionBits?: number
  readonly clock?: () => number
  readonly settings?: Partial<NymchatSettings>
  readonly messagesMax?: number
  /** Decides whether the simulated transport accepts a reply to this tag. */
  readonly takes?: (senderTag: string) => boolean
  /** Supplies certificates of names that were registered in another way. They take precedence over the store's. */
  readonly newest?: (name: string) => StoredCertificate | undefined
  /** Wraps the mailboxes, so that a test can make them fail. */
  readonly mailbox?: (real: MemoryMailbox) => NymchatMailbox
  readonly driver?: (real: Driver) => NymchatDeps['driver']
  readonly timers?: Pick<Timers, 'now' | 'after'>
  readonly work?: NymchatDeps['work']
}

export async function openNymchatWorld(options: WorldOptions = {}): Promise<NymchatWorld> {
  const { clock = Date.now, admissionBits = 0, takes = () => true } = options
  const shutdown = new ShutdownSequence()
  const folder = createTemporaryFolder()
  shutdown.add(() => folder.remove())
  const dataDirectory = join(folder.path, 'data')
  foundSingleMemberFederation({ dataDirectory, admissionBits, quarantineMs: 0 })
  const paths = dataPaths(dataDirectory)
  const {
    store,
    federation: opened,
    votingKeys,
  } = lockDirectoryAndOpenStores(paths, defaultSettings, shutdown)
  const faults: unknown[] = []
  const onFault = (fault: unknown) => faults.push(fault)
  const timers = realTimers(clock)
  const { nodeKey } = opened
  const driver = createDriver({
    store,
    timers,
    onFault,
    keys: votingKeys,
    signatures: nodeSignatures,
    nodeKey: nodeKey.publicKey,
    overlay: { broadcast: () => undefined, send: () => undefined, peers: () => [] },
    settings: defaultSettings.deciding,
  })
  shutdown.add(() => new Promise((idle) => driver.close(() => idle(undefined))))
  const federation = createLiveFederation(opened, driver)
  const newest = (name: string) => options.newest?.(name) ?? store.newest(name)
  const mailbox = createMemoryMailbox((name) => {
    const homes = newest(name)?.certificate.registration.homeNodes ?? []
    return homes.some((key) => equalBytes(key, nodeKey.publicKey))
  }, options.messagesMax)
  const work = createProofOfWorkSolver()
  shutdown.add(() => work.close())
  const replyKey = openReplyKey(paths)
  let sent: SentFrame[] = []
  const server = createNymchatServer({
    orders: { isSuspended: () => false, assertNotSuspended() {} },
    federation,
    replyKey,
    onFault,
    signatures: nodeSignatures,
    keyOfPoint: cacheP256Point,
    work: options.work ?? work,
    names: { newest },
    driver: options.driver?.(driver) ?? driver,
    timers: options.timers ?? timers,
    mailbox: options.mailbox?.(mailbox) ?? mailbox,
    random: (length) => new Uint8Array(randomBytes(length)),
    async reply(senderTag, text) {
      if (!takes(senderTag)) return false
      sent.push({ senderTag, text })
      return true
    },
    settings: { ...defaultNymchatSettings, ...options.settings },
  })

  function drainSent(): SentFrame[] {
    const all = sent
    sent = []
    return all
  }

  return {
    server,
    federation,
    mailbox,
    replyKey,
    newest,
    faults,
    async handleFrame(frame, senderTag) {
      const bytes = typeof frame === 'string' ? new Uint8Array(Buffer.from(frame)) : frame
      await server.handle(bytes, senderTag as SenderTag)
      return drainSent()
    },
    said: drainSent,
    close: () => shutdown.run(),
  }
}
