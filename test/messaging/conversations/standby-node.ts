/** Fixture of a second home node, which keeps copies of the commits of Alice's groups. */
import type { World } from './people.js'

export const standby = new Uint8Array(32).fill(201)

/** Gives Alice a second home node, and returns her first one, which is the sequencer. */
export function addStandbyNode({ office }: World): Uint8Array {
  const [sequencer = new Uint8Array()] = office.registered('alice').homeNodes
  office.keepCommitLog()
  office.setHomeNodes('alice', [sequencer, standby])
  return sequencer
}
