/** Tests the names that a node reserves for its community. Consensus is mocked. */
import t from 'tap'
import type { ClaimOutcome, Driver } from '../../cluster/ports.js'
import { type ReservingDeps, reserveNames } from '../../node/invitations/reserve-names.js'
import { RefusedError } from '../../proto/errors.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { labelBytes, testFederation, testSigner, testTimeMs } from '../support/federation.js'
import { matches } from '../support/matches.js'

t.test(
  'a name counts as reserved if the claim of an earlier, interrupted command won it',
  async (t) => {
    const { chain, federationId } = testFederation(1)
    const current = chain[0].manifest
    const busy = new RefusedError('busy', 'Too many claims are being decided here.')
    let before: Certificate | undefined
    let nowMs = testTimeMs
    const submit: Driver['submit'] = (claim, answer) => {
      if (claim.kind === 'manifest') throw new Error('It reserves names')
      const { registration } = claim
      const answered: ClaimOutcome = before
        ? { outcome: 'taken', certificate: before }
        : { outcome: 'refused', refusal: busy }
      before ??= { registration, epoch: 0, round: 0, precommits: [] }
      answer(answered)
    }
    const deps: ReservingDeps = {
      federation: { id: federationId, chain, current, nodeKey: testSigner('node') },
      driver: { submit },
      names: { newest: () => undefined },
      invitations: {
        vouchForOperator() {
          throw new Error('Names are open')
        },
      },
      nodeSeed: labelBytes('seed'),
      clock: () => nowMs,
    }
    const reserve = async () => {
      let last: object | undefined
      for await (const one of reserveNames(deps, ['admin'])) last = one
      return last
    }
    matches(t, await reserve(), { reserved: [{ outcome: 'refused' }] })
    nowMs += 1_000
    matches(t, await reserve(), {
      reserved: [{ outcome: 'reserved', privateKey: /^[0-9a-f]{64}$/ }],
    })
  },
)
