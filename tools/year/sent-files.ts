/**
 * Simulates pictures and files that users send, and that recipients download at once or days later. Each download must
 * be intact, or fail with a truthful error.
 */
import { createHash, randomBytes } from 'node:crypto'
import { ClientError } from '../../client/core/errors.js'
// The library imports these modules lazily when the first file is sent. That takes real time, which the seed does not
// determine, so load them in advance.
import '../../client/messaging/files/picture-details/strip-metadata.js'
import '../../client/messaging/files/file-downloader.js'
import '../../client/messaging/files/file-nodes.js'
import '../../client/messaging/files/file-uploader.js'
import type { SentMessage } from '../../client/library/interface/messages.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { Message } from '../../client/messaging/events.js'
import type { Device } from './device.js'
import type { SimulationFault } from './ledger.js'
import { deliveryDeadlineMs } from './released-promises.js'
import type { SeededRandom } from './seeded-random.js'
import { dayMs, hourMs } from './simulated-time.js'
import { listOpenGroups, type SimulatedUser } from './simulated-user.js'
import type { SimulatedFederation } from './town.js'

/** The file sizes in bytes: the smallest possible files, files of one chunk, and files of several chunks. */
const fileSizes = [0, 1, 2_000, 24_000, 60_000, 150_000] as const
/**
 * The delays before a recipient downloads a file, picked at random. Most are short, and some exceed the 14 days for
 * which nodes keep files.
 */
const fetchedAfterDays = [0, 0, 0, 1, 3, 8, 12, 16, 25] as const
/**
 * The age up to which a file is certainly still stored. It is a little under 14 days, because nodes round expiry times
 * to whole hours.
 */
const surelyKeptMs = 14 * dayMs - 2 * hourMs
const surelyGoneMs = 15 * dayMs
const searchedMessagesMax = 200

/** The parts of the simulation that `SentFiles` needs. */
interface SentFilesContext {
  readonly town: SimulatedFederation
  readonly chance: SeededRandom
  readonly here: readonly SimulatedUser[]
  readonly people: readonly SimulatedUser[]
  readonly retired: ReadonlySet<string>
  readonly stableSinceMs: number
  reportFault(fault: SimulationFault): void
  scheduleAfterDays(days: number, work: () => Promise<unknown>): void
  sendAndTrackMessage(
    from: SimulatedUser,
    to: string,
    length?: number,
    file?: Uint8Array,
  ): Promise<string | undefined>
}

/**
 * Sends a message, with an optional file, to a name or a group. Resolves once the message is saved on the sending
 * device.
 */
export function sendToNameOrGroup(
  { groups, send, sendFile }: Rookery,
  to: string,
  text: string,
  file?: Uint8Array,
): Promise<SentMessage> {
  const wait = 'written'
  if (file === undefined) return (isGroup(to) ? groups.send : send)(to, text, { wait })
  return (isGroup(to) ? groups.sendFile : sendFile)(to, file, { text, wait })
}

interface SentFile {
  /** The text of the message that carries the file. */
  readonly head: string
  readonly from: SimulatedUser
  /** The recipient's name, or the key of a group. */
  readonly to: string
  /** The names under which a node may store the file. Retiring such a name deletes it. */
  readonly owners: readonly string[]
  readonly size: number
  readonly hash: string
  readonly atMs: number
}

const hashOf = (content: Uint8Array) => createHash('sha256').update(content).digest('hex')
const isGroup = (to: string) => to.length >= 32

export class SentFiles {
  readonly #simulation: SentFilesContext
  readonly #sent: SentFile[] = []
  readonly #counts = { whole: 0, expired: 0, late: 0 }

  constructor(simulation: SentFilesContext) {
    this.#simulation = simulation
  }

  get summary(): string {
    const { whole, expired, late } = this.#counts
    return `${this.#sent.length} sent, ${whole} times fetched, ${late} times not there yet, ${expired} times expired`
  }

  /**
   * Sends a random file from a random user, and schedules the recipients' downloads.
   * @returns A description for the log, or undefined if nothing was sent.
   */
  async sendRandomFile(): Promise<string | undefined> {
    const { chance, here, people, town } = this.#simulation
    const from = chance.pick(here.filter(({ isStranger }) => !isStranger))
    const device = from && chance.pick(from.open)
    if (from === undefined || device === undefined) return undefined
    const group = chance.oneIn(3) ? chance.pick(await listOpenGroups(device)) : undefined
    const other = chance.pick(people.filter((one) => one !== from && !one.isStranger))
    const to = group?.key ?? other?.name
    if (to === undefined) return undefined
    const size = chance.pick(fileSizes) ?? 0
    const content = new Uint8Array(randomBytes(size))
    // The JPEG signature makes the file a picture, which the chat page downloads automatically.
    if (chance.oneIn(2)) content.set([0xff, 0xd8, 0xff].slice(0, size))
    const head = await this.#simulation.sendAndTrackMessage(from, to, 0, content)
    if (head === undefined) return undefined
    const owners = group === undefined ? [to] : [group.creator, from.name]
    const file = { head, from, to, owners, size, hash: hashOf(content), atMs: town.time.elapsedMs }
    this.#sent.push(file)
    const recipients = group?.members ?? [to]
    for (const name of recipients) {
      const recipient = people.find((one) => one.name === name)
      if (recipient !== undefined)
        this.#scheduleDownload(recipient, file, chance.pick(fetchedAfterDays) ?? 0)
    }
    return `'${head}' with ${size} bytes to ${group?.title ?? to}`
  }

  /** Schedules a download. If the recipient is offline on that day, it is postponed until they are back. */
  #scheduleDownload(recipient: SimulatedUser, file: SentFile, days: number): void {
    this.#simulation.scheduleAfterDays(Math.max(1, days), async () => {
      const device = this.#simulation.chance.pick(recipient.open)
      if (device === undefined) this.#scheduleDownload(recipient, file, 1)
      else await this.#downloadAndVerify(device, file)
    })
  }

  async #downloadAndVerify(device: Device, file: SentFile): Promise<void> {
    const { from, to } = file
    const conversation = isGroup(to) ? to : `@${from.name}`
    const message = await findMessageByFirstLine(device, conversation, file.head)
    // A missing message is not reported here: the ledger decides whether it should have arrived.
    if (message?.file === undefined || device.disk !== 'works') return
    try {
      const parts = await device.runInSimulatedTime(async (rookery) => {
        const all: Uint8Array[] = []
        for await (const part of rookery.fileOf(message.key, { timeoutMs: 60_000 })) all.push(part)
        return all
      })
      if (hashOf(Buffer.concat(parts)) === file.hash) this.#counts.whole += 1
      else this.#reportFault('changed', file, `came to ${device.id} as something else`)
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      // The message has disappeared during the download, which explains the failure.
      if ((await findMessageByFirstLine(device, conversation, file.head)) === undefined) return
      await this.#checkDownloadErrorIsTruthful(device, file, error)
    }
  }

  /**
   * Reports a failed download as a fault unless its error is truthful. The code `timeout` claims that the file has
   * expired or is not fully uploaded, so one of these must be true, or the nodes must have been unreachable.
   */
  async #checkDownloadErrorIsTruthful(
    device: Device,
    file: SentFile,
    { code, message }: ClientError,
  ): Promise<void> {
    const { town, stableSinceMs: calmSinceMs } = this.#simulation
    const nowMs = town.time.elapsedMs
    const ageMs = nowMs - file.atMs
    const isTimeout = code === 'timeout'
    const isErased = file.owners.some((name) => this.#simulation.retired.has(name))
    if (isTimeout && (ageMs > surelyGoneMs || isErased)) {
      this.#counts.expired += 1
      return
    }
    const isReachable =
      town.nodes.every(({ isOn }) => isOn) && nowMs - calmSinceMs > deliveryDeadlineMs
    const isUploaded = await this.#isUploaded(file)
    if (isTimeout && (!isUploaded || !isReachable || ageMs > surelyKeptMs)) {
      this.#counts.late += 1
      return
    }
    this.#reportFault('not fetched', file, `does not come to ${device.id}: ${code} ${message}`)
  }

  /** Returns whether the upload is complete, according to the sender's online devices. */
  async #isUploaded(file: SentFile): Promise<boolean> {
    const messages = await this.#findSenderCopies(file)
    return messages.some(({ upload }) => upload === undefined)
  }

  async #findSenderCopies({ from, to, head }: SentFile): Promise<readonly Message[]> {
    const conversation = isGroup(to) ? to : `@${to}`
    const found = from.open.map((device) => findMessageByFirstLine(device, conversation, head))
    return (await Promise.all(found)).filter((message) => message !== undefined)
  }

  /**
   * Reports uploads that are still waiting. Call it after all users have been online for several days: by then each
   * upload must have finished, or failed with a reason.
   */
  async reportUnfinishedUploads(): Promise<void> {
    for (const file of this.#sent) {
      for (const { upload } of await this.#findSenderCopies(file)) {
        if (upload?.state !== 'waiting') continue
        this.#reportFault('not sent', file, 'still waits to be sent, and everybody is here')
      }
    }
  }

  #reportFault(kind: string, { head, size, atMs, from }: SentFile, what: string): void {
    const day = Math.floor(atMs / dayMs) + 1
    const sentence = `The file of '${head}' of day ${day}, with ${size} bytes, ${what}`
    this.#simulation.reportFault({
      kind: `file ${kind}`,
      sentence,
      about: `file ${kind} ${from.name}`,
    })
  }
}

async function findMessageByFirstLine(
  device: Device,
  conversation: string,
  head: string,
): Promise<Message | undefined> {
  const all = await device.runInSimulatedTime((one) => one.conversations())
  if (!all.some(({ key }) => key === conversation)) return undefined
  const last = await device.runInSimulatedTime((one) =>
    one.history(conversation, { limit: searchedMessagesMax }),
  )
  return last.find(({ text }) => text.split('\n', 1)[0] === head)
}
