/** Tests which commits show a device that it was restored from a copy. */
import t from 'tap'
import {
  isForgottenOwnCommit,
  recordMadeCommit,
} from '../../client/messaging/groups/commits/made-commits.js'
import { createPendingMlsCommit } from '../../client/messaging/mls/committing.js'
import { commitRatchetOf } from '../../client/messaging/mls/own-commit-digest.js'
import type { MessengerDeps } from '../../client/messaging/runtime/messenger-deps.js'
import type { Transaction } from '../../client/messaging/store/transactions.js'
import { restarted, World } from './world.js'

/** Creates a group of two in which ada has been restored from a copy that is older than her commit `lost`. */
async function createRestoredDevice() {
  const world = new World(6630)
  const [ada, bob] = [await world.device('ada'), await world.device('bob')]
  const [adas, bobs] = await world.groupOf([ada, bob])
  if (!adas || !bobs) throw new Error('No group.')
  let state = restarted(ada, adas)
  const lost = (await createPendingMlsCommit(ada.engine, adas, {})).commit
  const foreign = (await createPendingMlsCommit(bob.engine, bobs, {})).commit
  const rows = new Map<string, unknown>()
  const transaction = {
    find: (_table: string, key: string) => rows.get(key),
    put: (_table: string, row: { key: string }) => rows.set(row.key, row),
  } as unknown as Transaction
  const deps = { engine: ada.engine, timeMs: () => 0 } as MessengerDeps
  const makeCommit = async () => {
    const ratchet = commitRatchetOf(state)
    const { commit, current } = await createPendingMlsCommit(ada.engine, state, {})
    state = current
    await recordMadeCommit(deps, transaction, 'group', state, { commit, ratchet })
    return commit
  }
  const isForgotten = (commit: Uint8Array) =>
    isForgottenOwnCommit(deps, transaction, 'group', state, commit)
  return { lost, foreign, makeCommit, isForgotten }
}

t.test('a lost commit is recognised before and after its key is used again', async (t) => {
  const { lost, makeCommit, isForgotten } = await createRestoredDevice()
  for (let made = 0; made < 3; made++) {
    t.equal(await isForgotten(lost), true, `after ${made} commits`)
    await makeCommit()
  }
})

t.test('no replayed commit shows a restore, also beyond the limit of the record', async (t) => {
  const { makeCommit, isForgotten } = await createRestoredDevice()
  const made: Uint8Array[] = []
  for (const count of [2, 32, 33]) {
    while (made.length < count) made.push(await makeCommit())
    for (const commit of made) t.equal(await isForgotten(commit), false)
  }
})

t.test("neither another member's commit nor damaged bytes show a restore", async (t) => {
  const { lost, foreign, isForgotten } = await createRestoredDevice()
  const flipped = lost.map((byte, at) => (at === lost.length - 1 ? byte ^ 1 : byte))
  const extended = Uint8Array.of(...lost, 0)
  for (const bytes of [foreign, flipped, extended, lost.subarray(0, 50), new Uint8Array()])
    t.equal(await isForgotten(bytes), false)
})
