/** Tests poll links and result files, including the detection of corruption. */

import t from 'tap'
import { countResultFiles } from '../../client/core/polls/count-result.js'
import { countPollFile } from '../../client/library/polls/count-poll-file.js'
import { mergePollFiles } from '../../client/library/polls/merge-poll-files.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { manifestPinOf } from '../../proto/invites/manifest-pin.js'
import { formatPollLink, parsePollLink } from '../../proto/invites/poll-link.js'
import type { Ballot } from '../../proto/polls/ballot.js'
import { readPollResult, writePollResult } from '../../proto/polls/result-file.js'
import { extendFederation, labelBytes, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { testBallot, testPoll, testResult } from '../support/polls.js'
import { recoverFederation } from '../support/recovered-federation.js'

const federationId = labelBytes('federation')
const fileHash = labelBytes('poll')
const link = formatPollLink(federationId, fileHash)

t.test('finds a poll link in any pasted text', async (t) => {
  t.equal(
    link,
    'rookery-poll:5f7tzqzduuujb3kpr7xtz7vgwhbdt3xcge3eaoznlpxavipx4gij2v5him',
    'a changed link is a changed protocol',
  )
  for (const pasted of [
    link,
    link.toUpperCase(),
    `https://chat.example/#/?${link}&more=1`,
    `Vote!\n> ${link.slice(0, 40)}\n> ${link.slice(40)}\n> See you there`,
    `“${link}”.`,
  ]) {
    t.strictSame(parsePollLink(federationId, pasted), fileHash, pasted)
  }
})

t.test('refuses a corrupt link or one of another federation, with the reason', async (t) => {
  for (let end = 13; end < link.length; end++) {
    t.throws(() => parsePollLink(federationId, link.slice(0, end)), /cut off/)
  }
  for (let at = 13; at < link.length; at++) {
    const slip = link.slice(0, at) + (link[at] === 'a' ? 'b' : 'a') + link.slice(at + 1)
    t.throws(() => parsePollLink(federationId, slip), { code: 'malformed' }, slip)
  }
  t.throws(() => parsePollLink(labelBytes('other'), link), /another community/)
  t.throws(() => parsePollLink(federationId, 'rookery:abc'), /must contain 'rookery-poll:'/)
})

const four = testFederation(4)
const poll = testPoll(four)
const [ann, bob, cat] = [
  testBallot(poll, 'ann', 0),
  testBallot(poll, 'bob', 1),
  testBallot(poll, 'cat', 1),
]

const resultOf = (ballots: readonly Ballot[], held: readonly (readonly Ballot[])[]) =>
  testResult(four, poll, ballots, held)

const all = [ann, bob, cat]
const whole = resultOf(all, [all, all, [ann, bob]])

t.test('a result file survives a round trip and is counted', async (t) => {
  t.equal(writePollResult(readPollResult(whole)), whole)
  matches(t, await countResultFiles([whole]), {
    count: { votes: [1, 2], late: 0, double: 0 },
    members: { counted: 3, all: 4 },
  })
})

t.test('merges the result files of several counters', async (t) => {
  const late = [ann, bob]
  const less = resultOf(all, [all, late, late])
  matches(t, await countResultFiles([less]), { count: { votes: [1, 1], late: 1 } })
  matches(t, await countResultFiles([less, whole]), { count: { votes: [1, 2], late: 0 } })
  matches(t, await countResultFiles([whole, less]), { count: { votes: [1, 2], late: 0 } })
  await t.rejects(countResultFiles([resultOf(all, [all, all])]), {
    code: 'no-quorum',
    message: /Only 2 of 4 members/,
  })
  await t.rejects(countResultFiles([]), { code: 'invalid-input' })
})

t.test('detects corruption in each part of a result file', async (t) => {
  const written = JSON.parse(whole)
  const damaged = (text: string) => {
    const at = Math.floor(text.length / 2)
    return text.slice(0, at) + (text[at] === 'A' ? 'B' : 'A') + text.slice(at + 1)
  }
  const [list, ...lists] = written.members
  const cases: Readonly<Record<string, object>> = {
    manifest: { manifests: written.manifests.map(damaged) },
    'no manifest': { manifests: [] },
    poll: { poll: damaged(written.poll) },
    ballot: { ballots: written.ballots.with(1, damaged(written.ballots[1])) },
    'a ballot less': { ballots: written.ballots.slice(1) },
    'another order': { ballots: written.ballots.toReversed() },
    'what a member held': { members: [{ ...list, held: 'Aw==' }, ...lists] },
    'a ballot that is not there': { members: [{ ...list, held: 'Dw==' }, ...lists] },
    signature: { members: [{ ...list, signature: damaged(list.signature) }, ...lists] },
    'another member': { members: [{ ...list, member: 3 }, ...lists] },
    'no member': { members: [{ ...list, member: -1 }, ...lists] },
    'no bytes': { members: [{ ...list, held: 7 }, ...lists] },
    'no list': { members: 'all' },
    'nobody in it': { members: [null] },
    format: { format: 'something else' },
    version: { version: 2 },
  }
  for (const [what, change] of Object.entries(cases)) {
    const text = JSON.stringify({ ...written, ...change })
    await t.rejects(countResultFiles([text]), { code: 'invalid-input' }, what)
  }
  for (const text of ['', 'null', '7', '[]', whole.slice(0, -40)]) {
    await t.rejects(countResultFiles([text]), { code: 'invalid-input' }, text.slice(0, 9))
  }
})

t.test('names the line and the cause if a result file was rewritten', async (t) => {
  const memberLine = whole.split('\n').findIndex((line) => line.includes('"member"')) + 1
  for (const [text, message] of [
    [whole.replace('"version": 1', '"version": "1"'), /line 3 has a number in quotes/],
    [whole.replace('"member": 0', '"member": "0"'), new RegExp(`line ${memberLine} has a number`)],
    [`Here it is:\n~~~json\n${whole}~~~`, /line 2 has a Markdown fence/],
    [whole.replace('"version": 1,', ''), /no valid version number/],
    [whole.replace('"version": 1', '"version": 2'), /Update Rookery/],
  ] as const) {
    await t.rejects(countPollFile(text), { code: 'invalid-input', message })
  }
  await t.rejects(mergePollFiles([whole, '{,']), { message: /^Result file 2 is not JSON: line 1/ })
  await t.resolves(countPollFile(`\ufeff${whole}`))
})

t.test('a poll of a successor is counted only with an invite that names it', async (t) => {
  const resultOf = (signers: readonly number[]) => {
    const recovered = recoverFederation(four, { nodeKeys: signers })
    const ids = { federationId: four.federationId, recoveryId: recovered.entry.recovery.id }
    const file = testResult(recovered, testPoll(recovered), [], [[], [], []])
    return { files: [file], invite: formatInvite({ ...ids, addresses: ['node'] }) }
  }
  matches(t, await countResultFiles(resultOf([0, 1, 2]).files), { members: { counted: 3 } })
  const { files, invite } = resultOf([0, 1])
  await t.rejects(countResultFiles(files), { code: 'invalid-input', message: /successor/ })
  matches(t, await countResultFiles(files, { invite }), { members: { counted: 3 } })
})

t.test('a result is refused if its members contradict the invite', async (t) => {
  const later = extendFederation(four)
  const files = [testResult(later, testPoll(later), [], [[], [], []])]
  const inviteWith = (id: Uint8Array) =>
    formatInvite({
      federationId: four.federationId,
      manifest: manifestPinOf({ epoch: 1, id }),
      addresses: ['node'],
    })
  matches(t, await countResultFiles(files, { invite: inviteWith(later.chain[1].manifest.id) }), {
    members: { counted: 3 },
  })
  await t.rejects(countResultFiles(files, { invite: inviteWith(fileHash) }), {
    message: /other members in epoch 1/,
  })
})
