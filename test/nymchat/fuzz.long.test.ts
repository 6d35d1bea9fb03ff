/**
 * Fuzzes the nymCHAT server with 10,000 seeded frames. It must keep running and answering correctly, and other users
 * must be unaffected.
 */
import t from 'tap'
import { formatFuzzSummary, fuzzNymchat } from '../../tools/fuzz/nymchat.js'

t.test('survives 10,000 seeded random frames', async (t) => {
  const summary = await fuzzNymchat({ seed: 1, frames: 10_000 })
  t.equal(summary.frames, 10_000)
  t.equal(summary.checks, 100)
  for (const line of formatFuzzSummary(summary)) t.comment(line)
  t.ok(summary.delivered > 100, 'messages of strangers came as far as their recipients')
  // The fuzzer must trigger each of these replies, which shows that its frames get past the first validation step.
  const reached: Readonly<Record<string, readonly string[]>> = {
    plausible: [
      ...['{..}', 'No user found', 'error: username already in use', 'error: user not found'],
      ...['error: invalid username format', 'error: unrecognized sender username'],
      ...['error: no pending registration for sender', 'error: no pending login for sender'],
      ...['error: signature verification failed', 'error: invalid signature'],
    ],
    answered: [
      ...['{..}', 'success'],
      ...['error: signature verification failed', 'error: invalid signature'],
      ...['error: no pending registration for sender', 'error: no pending login for sender'],
    ],
    signed: [
      ...['success', 'error: recipient not found'],
      "error: missing 'sender' or 'recipient' field in message content",
    ],
    replayed: ['success', 'error: recipient not found', ''],
    damaged: ['', 'error: invalid signature', 'error: invalid JSON in content'],
    'wrong types': [
      ...['', 'error: missing username', 'error: missing username or public key'],
      ...["error: missing 'username' field", "error: missing 'content' or 'signature'"],
      'error: invalid JSON in content',
    ],
    long: ['', 'No user found'],
  }
  for (const [kind, outcomes] of Object.entries(reached)) {
    for (const outcome of outcomes) {
      t.ok(summary.outcomes.get(kind)?.has(outcome), `${kind}: ${outcome || '(no answer)'}`)
    }
  }
})
