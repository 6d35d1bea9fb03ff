/** A logout uses up its challenge, so that neither it nor an earlier login can be replayed. */
import t from 'tap'
import { startHomeNodeOfAda } from './support/ada.js'
import { Caller, expectKind, refusal } from './support/node.js'

t.test('a login whose challenge is older than a logout starts no session', async (t) => {
  const { clock, node, phone, loggedIn } = await startHomeNodeOfAda(t)
  await loggedIn(phone)
  const caller = new Caller(node, clock)
  // This challenge is newer than the last login, so only the logout can make it invalid.
  const delayed = await caller.challenge('login')
  expectKind(await caller.session('logout', 'ada', phone), 'logout')
  t.equal(refusal(await caller.session('login', 'ada', phone, delayed)).code, 'bad-challenge')
  t.equal(node.status().sessions, 0)
})
