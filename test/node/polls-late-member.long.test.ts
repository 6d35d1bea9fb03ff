/** Tests a member that missed a poll's creation, and signing with shares of an absent member's key. */
import t, { type Test } from 'tap'
import { nodeEd25519Signer } from '../../node/keys/signatures.js'
import { excludePollsBeforeRestore } from '../../node/polls/database.js'
import { PollKeys } from '../../node/polls/poll-keys.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { dayMs, utcDayNumberOf } from '../../proto/basics/days.js'
import { combineBlindSignatureShares } from '../../proto/polls/blind-signatures.js'
import { encodePollFile, encodePollHead, type PollFile } from '../../proto/polls/poll-file.js'
import { labelBytes } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { Caller, expectKind, newOwner, refusal } from './support/node.js'
import { foundTestNodeCluster } from './support/nodes-in-process.js'
import { openPoll, signedHead, Voter } from './support/polls.js'

/** Starts four members and a poll that the last one does not know. */
async function pollOfThree(t: Test) {
  const time = { aheadMs: 0 }
  const clock = () => Date.now() + time.aheadMs
  const several = foundTestNodeCluster(t, 4, clock)
  const started = await Promise.all(several.directories.map((one) => several.start(one)))
  const callers = several.founded.genesis.manifest.members.flatMap(({ nodeKey }) =>
    started.filter((one) => equalBytes(one.nodeKey, nodeKey)).map((one) => new Caller(one, clock)),
  )
  const [first, second, third, late] = callers
  if (!first || !second || !third || !late || !started[0]) throw new RangeError('four members')
  await until(() => started.every((node) => node.status().voting === true), 'all vote')
  const olga = { name: 'olga', device: newOwner() }
  matches(t, await first.claim(olga.name, olga.device), { outcome: 'certified' })
  await until(() => started.every((node) => node.status().names === 1), 'all know the name')
  const file = await openPoll([first, second, third], signedHead(started[0], olga, clock()))
  const keep = (one: PollFile) => late.ask({ kind: 'keep-poll', file: one })
  return { started, time, file, keep, first, second, third, late, voter: new Voter(file, olga) }
}

t.test('a late member acknowledges tickets, and helps to sign for an absent member', async (t) => {
  const { file, keep, first, second, third, late, voter } = await pollOfThree(t)
  matches(t, refusal(await voter.draw(late)), { code: 'no-ballot' })
  matches(t, refusal(await keep(encodePollFile(file, file.members.slice(1)))), {
    sentence: /Too few members/,
  })
  const future = { ...file, head: encodePollHead({ ...file.head, epoch: 1 }) }
  matches(t, refusal(await keep(encodePollFile(future, file.members))), { code: 'unknown-epoch' })
  expectKind(await keep(file), 'keep-poll')

  const others = [second, third, late]
  const notes = await Promise.all(others.map((one, i) => voter.note(i + 1, one)))
  matches(t, refusal(await voter.sign(late, notes)), { sentence: /has no key/ })
  matches(t, refusal(await voter.sign(late, notes.slice(1), 0)), { code: 'bad-signature' })
  for (const member of [3, 4]) {
    matches(t, refusal(await voter.sign(late, notes, member)), { code: 'malformed' })
  }
  const shares = await Promise.all(
    others.map(async (one) => expectKind(await voter.sign(one, notes, 0), 'sign-ticket').signed),
  )
  const { signed } = expectKind(await voter.sign(first, notes), 'sign-ticket')
  t.strictSame(
    combineBlindSignatureShares(shares),
    signed,
    'all shares give the absent member’s answer',
  )
  t.strictNotSame(combineBlindSignatureShares(shares.slice(1)), signed, 'fewer do not')
  t.equal(combineBlindSignatureShares([...shares, new Uint8Array(96)]), undefined)
})

t.test(
  'a late member gives a name no second ticket, either directly or through a key share',
  async (t) => {
    const { file, keep, second, third, late, voter } = await pollOfThree(t)
    expectKind(await keep(file), 'keep-poll')
    const notes = await Promise.all([second, third, late].map((one, i) => voter.note(i + 1, one)))
    const again = new Voter(file, voter.person)
    matches(t, refusal(await again.draw(late)), { code: 'has-ballot' })
    matches(t, refusal(await again.sign(late, notes, 0)), { code: 'bad-signature' })
  },
)

t.test(
  'a restored member does not join late, because it may already have acknowledged tickets',
  async (t) => {
    const { started, file, keep, late, voter } = await pollOfThree(t)
    for (const { paths } of started)
      excludePollsBeforeRestore(paths.polls, utcDayNumberOf(Date.now()))
    matches(t, refusal(await keep(file)), { sentence: /restored from a backup/ })
    matches(t, refusal(await voter.draw(late)), { code: 'no-ballot' })
  },
)

t.test('a late member joins a poll for as long as it can be counted', async (t) => {
  const { time, file, keep, late } = await pollOfThree(t)
  time.aheadMs = 68 * dayMs
  matches(t, refusal(await keep(file)), { code: 'poll-over' })
  time.aheadMs = 8 * dayMs
  expectKind(await keep(file), 'keep-poll')
  const page = { fileHash: file.hash, after: undefined, count: 1, isIdsOnly: true }
  matches(t, await late.ask({ kind: 'read-ballots', ...page }), { total: 0 })
})

t.test('a key that an older version made without shares still signs', async (t) => {
  const nodeSeed = labelBytes('node')
  const nodeKey = nodeEd25519Signer(nodeSeed)
  const others = ['b', 'c'].map((one) => nodeEd25519Signer(labelBytes(one)).publicKey)
  const lowOrderKey = new Uint8Array(32)
  const members = [nodeKey.publicKey, ...others, lowOrderKey].map((one) => ({ nodeKey: one }))
  const keysWith = (quorum: number) => {
    const membersOf = () => ({ members, quorum })
    return new PollKeys({ nodeSeed, nodeKey, federationId: labelBytes('federation'), membersOf })
  }
  const poll = { id: labelBytes('poll'), epoch: 0 }
  const [unshared, shared] = [
    keysWith(4).derivePublicKeyWithProof(poll, 0),
    keysWith(3).derivePublicKeyWithProof(poll, 0),
  ]
  t.equal(
    Buffer.from(unshared.key).toString('hex'),
    '96087c859cac2bd7d46a69bcfc116497172de0234a2b22dc8d10316fc52c86da352578e87980d867e4873cd328d36fbe',
    'the key that version 0.2.0 made',
  )
  t.strictNotSame(shared.key, unshared.key)
  for (const one of [unshared, shared]) {
    t.strictSame(keysWith(3).signerForPublishedKey(poll, 0, one).publicKey, one.key)
  }
})
