/** A program that keeps its data in the browser. page.slow.test.ts bundles it and runs it inside a page. */
import {
  openRookery,
  type PageMixnet,
  type PageOptions,
  type Rookery,
  removeHome,
  restoreHome,
} from '../../client/library/browser.js'

let rookery: Rookery | undefined

function opened(): Rookery {
  if (rookery === undefined) throw new Error('open comes first')
  return rookery
}

const secret = { passphrase: 'horse', scryptCost: { costLog2: 4, blockSize: 8, parallelism: 1 } }

const pageApi = {
  /** Opens the library, and returns the active name, or the error code if opening fails. */
  async open(options: Partial<PageOptions>, apiUrl: string): Promise<string | undefined> {
    const mixnet: PageMixnet = { kind: 'local', apiUrl, workerUrl: 'rookery/worker.js' }
    try {
      rookery = await openRookery({ home: 'paula', passphrase: 'horse', mixnet, ...options })
      return rookery.name
    } catch (error) {
      return (error as { code: string }).code
    }
  },
  register: async (name: string) => (await opened().register(name)).homes.map(({ state }) => state),
  send: async (to: string, text: string) => (await opened().send(to, text)).state,
  /** Sends a generated file, and returns the upload state as soon as the file is stored in the browser. */
  async sendFile(to: string, size: number): Promise<string | undefined> {
    const content = Uint8Array.from({ length: size }, (_, i) => i % 251)
    const file = new File([content], 'counted.bin', { type: 'image/png' })
    return (await opened().sendFile(to, file, { wait: 'written' })).upload?.state
  },
  /** Returns the size in bytes of the last file in a conversation. */
  async fileSize(key: string): Promise<number> {
    const messages = await opened().history(key)
    const message = messages.findLast(({ file }) => file !== undefined)
    let size = 0
    for await (const piece of opened().fileOf(message?.key ?? '')) size += piece.length
    return size
  },
  async next(isDone: boolean): Promise<string | undefined> {
    for await (const message of opened().messages()) {
      if (isDone) await message.done()
      return message.text
    }
    return undefined
  },
  request: (name: string) => opened().devices.request(name),
  async join(name: string) {
    await opened().devices.joined(name)
    return (await opened().login()).map(({ state }) => state)
  },
  /**
   * Returns the texts of a conversation. It skips system messages, which appear when another user's device adds this
   * one.
   */
  async history(key: string): Promise<string[]> {
    const messages = await opened().history(key)
    return messages.flatMap(({ kind, text }) => (kind === 'text' ? [text] : []))
  },
  async backup(): Promise<number[]> {
    const pieces: BlobPart[] = []
    for await (const piece of opened().backup('battery')) pieces.push(piece)
    return [...new Uint8Array(await new Blob(pieces).arrayBuffer())]
  },
  /** Restores a backup from a `Blob`, as a page does when its user picks a file. Returns the restored name. */
  async restore(home: string, file: readonly number[]): Promise<string | undefined> {
    const blob = new Blob([Uint8Array.from(file)])
    const { devices } = await restoreHome({ home, ...secret }, blob, 'battery')
    return devices[0]?.name
  },
  /** Starts a restore that never finishes, and resolves once it has read the first bytes. */
  beginToRestore(home: string, file: readonly number[]): Promise<void> {
    return new Promise((resolve, reject) => {
      async function* stuck() {
        yield Uint8Array.from(file.slice(0, 100))
        resolve()
        await new Promise(() => {})
      }
      restoreHome({ home, ...secret }, stuck(), 'battery').catch(reject)
    })
  },
  replaceDevices: () => opened().replaceDevices(),
  close: () => opened().close(),
  async remove(): Promise<(string | undefined)[]> {
    await removeHome('paula')
    return (await indexedDB.databases()).map(({ name }) => name)
  },
}
export type PageApi = typeof pageApi
Object.assign(globalThis, { pageApi })
