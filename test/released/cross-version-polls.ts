/** Polls whose keys come from nodes of both versions, with organisers and voters of both versions. */
import type { Test } from 'tap'
import type { Rookery } from '../../client/library/index.js'
import { waitForBallotState } from '../library/voters.js'
import { currentVersion, type Version } from './earlier-version.js'
import type { MixedFederation } from './mixed-federation.js'

/**
 * Creates one poll with each version, and votes in it with the other. With two nodes of each version, a quorum needs
 * both.
 * @returns The links of the polls.
 */
export async function voteAcross(
  t: Test,
  federation: MixedFederation,
  earlier: Version,
): Promise<readonly string[]> {
  const voters = await Promise.all([
    register(federation, earlier, 'olga'),
    register(federation, currentVersion, 'nina'),
  ])
  const created = voters.map(({ polls }) => polls.create('Tea?', ['No', 'Yes'], { ageDays: 0 }))
  const links = (await Promise.all(created)).map(({ link }) => link)
  await Promise.all(voters.map((voter, i) => vote(t, voter, links[1 - i] ?? '')))
  await Promise.all(voters.map((voter) => voter.close()))
  return links
}

/** Votes in an existing poll. The upgraded nodes must sign with the keys that their older version created. */
export async function voteAfterUpgrade(
  t: Test,
  federation: MixedFederation,
  [link = '']: readonly string[],
): Promise<void> {
  const voter = await register(federation, currentVersion, 'ulla')
  await vote(t, voter, link)
  await voter.close()
}

async function register(federation: MixedFederation, version: Version, name: string) {
  const voter = await federation.openVoter(version)
  await voter.register(name)
  await federation.untilSynchronised()
  return voter
}

async function vote(t: Test, rookery: Rookery, link: string): Promise<void> {
  await rookery.polls.vote(link, 1, { isNow: true })
  const { warning } = await waitForBallotState({ rookery }, link, 'cast')
  t.equal(warning, undefined, `the ballot of ${rookery.name} is cast, and no member is suspected`)
}
