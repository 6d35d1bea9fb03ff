/** Nodes know who runs `inbox` or `save`, so an envelope of the same moment would show them a contact. */
import t from 'tap'
import { pauseClockDuringDiskIo } from '../../tools/observe/disk-time.js'
import { hourMs, installSimulatedTime } from '../../tools/year/simulated-time.js'

const time = installSimulatedTime()
pauseClockDuringDiskIo(time)
const { ObservationCollector } = await import('../../tools/observe/observations.js')
const { withRecording } = await import('../../tools/observe/recording.js')
const { userFactories } = await import('../../tools/observe/simulated-users.js')
const { startSimulatedFederation } = await import('../../tools/year/town.js')
const { temporaryFolder } = await import('../client/local-federation.js')

t.test(
  'inbox and save hold back receipts and answers for the next send, but not for a day',
  async (t) => {
    const folder = temporaryFolder('rookery-observe-')
    t.teardown(folder.remove)
    const seen = new ObservationCollector()
    const town = await startSimulatedFederation(folder.path, 1, time, (node) =>
      withRecording(node, (entry) => seen.addRecordingEntry(entry)),
    )
    const users = await userFactories.commands(town, ['ann', 'ben', 'cleo'])
    const envelopesOf = async (
      action: (user: (typeof users)[number], contact: string) => unknown,
      afterMs = hourMs,
    ) => {
      await time.leap(afterMs)
      seen.discardTimingData()
      for (const user of users) for (const contact of user.friends) await action(user, contact)
      return seen.letters.size
    }
    // Each chat is started from both sides, after which the devices ask each other for gaps.
    await envelopesOf((user, to) => user.write(to, 'hello'))
    await envelopesOf((user) => user.read?.())
    for (let round = 1; round <= 3; round++) {
      const file = new Uint8Array(100).fill(round)
      t.ok(
        (await envelopesOf((user, to) => user.write(to, `text ${round}`, file))) > 6,
        'send takes them along',
      )
      t.equal(await envelopesOf((user) => user.read?.()), 0, 'inbox with new messages')
      t.equal(await envelopesOf((user) => user.read?.()), 0, 'inbox when they are due')
      t.equal(await envelopesOf(async (user, from) => t.ok(await user.fetchFile(from))), 0, 'save')
    }
    t.ok(
      (await envelopesOf((user) => user.read?.(), 17 * hourMs)) >= 6,
      'a user who never writes sends them too',
    )
    for (const node of town.nodes) await node.stop()
  },
)
