import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openRookery, type Rookery } from '../../client/library/index.js'
import type { AttachedFile } from '../../client/messaging/content/attached-file.js'
import { startLocalNode } from '../cluster/local-node.js'
import { UserProcess } from '../people/user-process.js'
import { createResultRow, quantile, type Row, timed } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'
import type { ReaderCalls, ReadersRequest } from './readers-process.js'
import { createTemporaryFolder } from './temporary-folder.js'

const averageHopDelayMs = 15
const pictureBytes = 300_000
const largeBytes = 10 * 1_024 * 1_024
const readers = 30
const messageIntervalMs = 2_000

export async function benchFiles(): Promise<Row[]> {
  const closers: (() => Promise<void> | void)[] = []
  try {
    const folder = createTemporaryFolder()
    closers.push(() => folder.remove())
    const mixnet = await startMixnetProcess()
    closers.push(() => mixnet.stop())
    const { apiUrl } = mixnet
    const node = await startLocalNode({
      dataDirectory: join(folder.path, 'node'),
      apiUrl,
      admissionBits: 0,
      logFile: join(folder.path, 'node.log'),
    })
    closers.push(() => node.child.stop())
    const registerUser = async (name: string) => {
      const rookery = await openRookery({
        memory: true,
        invite: node.invite,
        mixnet: { kind: 'local', apiUrl, averageHopDelayMs },
      })
      closers.push(() => rookery.close())
      await rookery.register(name)
      return rookery
    }
    const [ann, bob] = [await registerUser('ann'), await registerUser('bob')]
    await ann.send('bob', 'They have met.')
    const picture = await timeFileTransfer(ann, bob, pictureBytes)
    const large = await sendMessagesDuring(ann, timeFileTransfer(ann, bob, largeBytes))
    const { invite } = node
    const crowd = await timeConcurrentDownloads(ann, {
      invite,
      apiUrl,
      averageHopDelayMs,
      readers,
      file: picture.file,
    })
    const seconds = (ms: number) => Math.round(ms / 100) / 10
    const within = (atMost: number) => ({ target: { of: 'value', atMost } }) as const
    const meanwhile = (textsMs: readonly number[]) => [
      createResultRow(
        '  a text meanwhile, until stored, p50',
        quantile(textsMs, 0.5),
        'ms',
        within(1_000),
      ),
      createResultRow('  the same, longest', quantile(textsMs, 1), 'ms'),
    ]
    return [
      createResultRow(
        'Picture of 300 KB, until its reader has it',
        seconds(picture.ms),
        's',
        within(10),
      ),
      createResultRow(
        'File of 10 MB, until its reader has it',
        seconds(large.value.ms),
        's',
        within(240),
      ),
      ...meanwhile(large.textsMs),
      createResultRow(
        `${readers} people open the picture, until all have it`,
        seconds(crowd.ms),
        's',
      ),
      ...meanwhile(crowd.textsMs),
    ]
  } finally {
    for (const close of closers.reverse()) await close()
  }
}

/** Times a file transfer in which the recipient starts the download as soon as the file's message arrives. */
async function timeFileTransfer(
  from: Rookery,
  to: Rookery,
  size: number,
): Promise<{ file: AttachedFile; ms: number }> {
  const content = randomBytes(size)
  const { value, ms } = await timed(
    Promise.all([receiveAndVerifyFile(to, content), from.sendFile('bob', content)]),
  )
  const [file, { upload }] = value
  if (upload !== undefined) throw new Error(upload.reason ?? 'It has not arrived.')
  return { file, ms }
}

async function receiveAndVerifyFile(rookery: Rookery, content: Buffer): Promise<AttachedFile> {
  for await (const { key, file } of rookery.messages()) {
    if (file?.size !== content.length) continue
    const parts: Uint8Array[] = []
    for await (const part of rookery.fileOf(key)) parts.push(part)
    if (Buffer.concat(parts).equals(content)) return file
    break
  }
  throw new Error('Something else has come.')
}

/**
 * Sends messages at intervals until `work` is done. Returns the result and duration of the work, and the latency of
 * each message.
 */
async function sendMessagesDuring<Value>(sender: Rookery, work: Promise<Value>) {
  const textsMs: number[] = []
  let isOver = false
  const write = async () => {
    while (!isOver) {
      textsMs.push((await timed(sender.send('bob', 'Meanwhile'))).ms)
      await sleep(messageIntervalMs)
    }
  }
  const working = timed(work).finally(() => {
    isOver = true
  })
  const [done] = await Promise.all([working, write()])
  return { ...done, textsMs }
}

async function timeConcurrentDownloads(sender: Rookery, { file, ...options }: ReadersRequest) {
  const child = new UserProcess<ReaderCalls>(new URL('readers-process.js', import.meta.url))
  try {
    await child.start()
    await child.call('connect', options)
    return await sendMessagesDuring(sender, child.call('download', file))
  } finally {
    await child.kill()
  }
}
