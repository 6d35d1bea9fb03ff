/** Tests the retransmission timeout, which is estimated from round-trip times. */
import t from 'tap'
import { RoundTripEstimator } from '../../client/core/requests/round-trips.js'

const patience = { firstMs: 1_000, factor: 2, longestMs: 9_000 }

t.test('fast responses keep the timeout at its minimum', async (t) => {
  const trips = new RoundTripEstimator(patience)
  t.equal(trips.firstMs, 1_000)
  for (let i = 0; i < 20; i++) trips.recordRoundTrip(30)
  t.equal(trips.firstMs, 1_000)
})

t.test('slow responses raise the timeout as RFC 6298 specifies', async (t) => {
  const trips = new RoundTripEstimator(patience)
  trips.recordRoundTrip(1_200)
  t.equal(trips.firstMs, 1_200 + 4 * 600)
  trips.recordRoundTrip(2_000)
  // The deviation is 3/4 of 600 plus 1/4 of 800, and the mean is 7/8 of 1,200 plus 1/8 of 2,000.
  t.equal(trips.firstMs, 1_300 + 4 * 650)
  for (let i = 0; i < 60; i++) trips.recordRoundTrip(100)
  t.equal(trips.firstMs, 1_000, 'until they are fast again')
})

t.test('ignores a sample that spans a night in which the computer slept', async (t) => {
  const trips = new RoundTripEstimator(patience)
  for (const ms of [30, 8 * 3_600_000]) trips.recordRoundTrip(ms)
  t.equal(trips.firstMs, 1_000)
})

t.test('each retransmission waits longer, up to the maximum', async (t) => {
  const trips = new RoundTripEstimator(patience)
  t.strictSame(
    [1_000, 4_000, 8_000].map((ms) => trips.nextTimeoutMs(ms)),
    [2_000, 8_000, 9_000],
  )
  for (let i = 0; i < 5; i++) trips.recordRoundTrip(60_000)
  t.equal(trips.firstMs, 9_000)
})

t.test(
  'a response to a retransmission gives no sample, and the longer timeout stays for a while',
  async (t) => {
    const trips = new RoundTripEstimator(patience)
    trips.recordRoundTrip(30)
    trips.recordLateResponse(4_000)
    t.equal(trips.firstMs, 4_000)
    trips.recordLateResponse(2_000)
    t.equal(trips.firstMs, 4_000)
    trips.recordRoundTrip(30)
    t.equal(trips.firstMs, 1_000)
  },
)
