import t from 'tap'
import { RenewalSchedule } from '../../client/mixnet/reply-block-renewal.js'
import { renewedSendersMax } from '../../client/mixnet/settings.js'

const hourMs = 3_600_000
const rotations = { startMs: 0, epochMs: hourMs, lengthMs: 24 * hourMs }

/** Reads the lists every five minutes from hour 2 to 50, and returns the hours of renewals and of permitted deletions. */
function run({ senders = 0, apiLagMs = 0 }): { renewals: number[]; deletions: number[] } {
  const schedule = new RenewalSchedule()
  for (let i = 0; i < senders; i++) schedule.recordSender(`tag ${i}`)
  const renewals: number[] = []
  const deletions = new Set<number>()
  let shownBefore = 0
  for (let nowMs = 2 * hourMs; nowMs < 50 * hourMs; nowMs += hourMs / 12) {
    const epoch = Math.floor((nowMs - apiLagMs) / hourMs)
    const shown = schedule.metadataToShow(
      { absolute_epoch_id: epoch, rotation_id: Math.floor(epoch / 24) },
      rotations,
      nowMs,
    )
    if (shown.rotation_id !== shownBefore) renewals.push(nowMs / hourMs)
    if (shown.absolute_epoch_id === epoch) deletions.add(Math.round(nowMs / hourMs - 0.1))
    shownBefore = shown.rotation_id
  }
  return { renewals, deletions: [...deletions] }
}

const deletions = [13, 25, 37, 49]

t.test('renews twice a day, and deletes old blocks only afterwards', async (t) => {
  t.strictSame(run({ senders: renewedSendersMax }), {
    renewals: [12.25, 24.25, 36.25, 48.25],
    deletions,
  })
})

t.test('with too many senders, renews nothing until their blocks are deleted', async (t) => {
  t.strictSame(run({ senders: renewedSendersMax + 1 }), { renewals: [36.25, 48.25], deletions })
})

t.test('does not renew while nym-api lists the previous keys', async (t) => {
  t.strictSame(run({ apiLagMs: hourMs / 2 }).renewals, [12.25, 36.25])
})

t.test('reports wrong labels from a key rotation until the renewal', async (t) => {
  const schedule = new RenewalSchedule()
  const wrong = [2, 12.25, 24, 24.2, 24.25, 36.25, 48, 49, 60.25].filter((hours) => {
    const metadata = { absolute_epoch_id: Math.floor(hours), rotation_id: Math.floor(hours / 24) }
    schedule.metadataToShow(metadata, rotations, hours * hourMs)
    return schedule.mislabels(metadata.rotation_id)
  })
  t.strictSame(wrong, [24, 24.2, 48, 49])
})
