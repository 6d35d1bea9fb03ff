/** Tests that the year simulation detects a group change that is never made. */

import t from 'tap'
import type { Conversation } from '../../client/messaging/events.js'
import { type ChangeProgress, changeMsMax, GroupChanges } from '../../tools/year/group-changes.js'
import type { SimulationFault } from '../../tools/year/ledger.js'

t.test('an unconfirmed change must eventually be applied or refused', async (t) => {
  const faults: SimulationFault[] = []
  const changes = new GroupChanges((fault) => faults.push(fault))
  const isMade = ({ members }: Conversation) => members.includes('dave')
  const request = () =>
    changes.trackRequestedChange({
      description: 'add',
      device: 'alice-1',
      group: 'walks',
      topic: 'dave',
      atMs: 0,
      isMade,
    })
  const faultsAfter = async (members: string[], progress: Partial<ChangeProgress> = {}) => {
    const group = { members } as unknown as Conversation
    await changes.reportOverdueChanges(async () => ({
      group,
      onlineMs: changeMsMax + 1,
      needsAdmin: false,
      ...progress,
    }))
    return faults.splice(0).length
  }
  request()
  t.equal(await faultsAfter([], { onlineMs: changeMsMax }), 0, 'it may still be made')
  t.equal(await faultsAfter([], { needsMember: true }), 0, 'it waits for a member')
  t.equal(await faultsAfter([], { needsAdmin: true }), 0, 'it waits for an admin')
  t.equal(await faultsAfter([]), 1)
  request()
  t.equal(await faultsAfter(['dave']), 0, 'it was made')
  request()
  changes.recordChangeGivenUp('alice-1', 'walks')
  t.equal(await faultsAfter([]), 0, 'alice was told')
})
