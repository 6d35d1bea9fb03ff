import t from 'tap'
import { transportClosedError } from '../../client/mixnet/checks.js'
import { Outbox } from '../../client/mixnet/outbox.js'
import { queueBytesMax, queueMessagesMax } from '../../client/mixnet/settings.js'
import { expectTransportError } from './conformance.js'

interface Job {
  readonly bytes: Uint8Array
  readonly name: string
}

const options = { windowMax: 2, waitMsMax: 30, attemptsMax: 2 }

function outbox(more: Partial<typeof options> = {}) {
  const handed: { id: number; name: string }[] = []
  const box = new Outbox<Job>({ ...options, ...more }, (id, { name }) => handed.push({ id, name }))
  const submit = (name: string, length = 1) =>
    box.submitAndAwaitAcceptance({ name, bytes: new Uint8Array(length) })
  return { box, handed, submit, names: () => handed.map(({ name }) => name).join('') }
}

t.test('dispatches jobs in order, one window at a time', async (t) => {
  const { box, handed, submit, names } = outbox()
  box.resumeSending()
  const all = ['a', 'b', 'c', 'd'].map((name) => submit(name))
  t.equal(names(), 'ab')
  box.resolveInFlight(handed[1]?.id ?? 0)
  t.equal(names(), 'abc')
  await all[1]
  for (const { id } of [...handed]) box.resolveInFlight(id)
  for (const { id } of [...handed]) box.resolveInFlight(id)
  await Promise.all(all)
  t.equal(names(), 'abcd')
})

t.test('while the gate is shut, each job waits until its own timeout', async (t) => {
  const { box, submit, names } = outbox()
  const first = expectTransportError(submit('a'), 'disconnected')
  await first
  const second = submit('b')
  box.resumeSending()
  t.equal(names(), 'b', 'what expired is never handed over')
  box.resolveInFlight(2)
  await second
  box.pauseSending()
  const [third, fourth] = [submit('c'), submit('d')].map((sent) =>
    expectTransportError(sent, 'disconnected'),
  )
  t.match((await third)?.message, /30 ms/)
  await fourth
})

t.test('jobs that were not accepted are dispatched again, up to the attempt limit', async (t) => {
  const { box, submit, names } = outbox()
  box.resumeSending()
  const broken = ['a', 'b'].map((name) => expectTransportError(submit(name), 'failed'))
  const fine = submit('c')
  box.pauseSending()
  box.requeueInFlight()
  box.resumeSending()
  t.equal(names(), 'abab')
  box.requeueInFlight()
  await Promise.all(broken)
  t.equal(names(), 'ababc')
  box.resolveInFlight(3)
  await fine
})

t.test(
  'a full queue rejects jobs immediately, and accepts them again once it drains',
  async (t) => {
    const { box, submit } = outbox({ waitMsMax: 60_000 })
    const large = submit('x', queueBytesMax)
    await expectTransportError(submit('y'), 'overloaded')
    box.resumeSending()
    box.resolveInFlight(1)
    await large
    box.pauseSending()
    const many = Array.from({ length: queueMessagesMax }, () =>
      expectTransportError(submit('z'), 'closed'),
    )
    t.match((await expectTransportError(submit('one more'), 'overloaded')).message, /slow down/)
    box.closeAndRejectAll(transportClosedError())
    await Promise.all(many)
    await expectTransportError(submit('late'), 'closed')
  },
)

t.test('a refusal rejects only its own job, and unknown ids are ignored', async () => {
  const { box, submit } = outbox()
  box.resumeSending()
  const [bad, good] = [expectTransportError(submit('bad'), 'closed'), submit('good')]
  box.rejectInFlight(1, transportClosedError())
  box.rejectInFlight(1, transportClosedError())
  box.resolveInFlight(77)
  box.resolveInFlight(2)
  await Promise.all([bad, good])
})

t.test(
  'waiting jobs can be rejected selectively, and dispatched jobs are unaffected',
  async (t) => {
    const { box, submit, names } = outbox()
    box.resumeSending()
    const [first, second] = [submit('a'), submit('b')]
    const bad = expectTransportError(submit('c'), 'closed')
    const good = submit('d')
    box.rejectMatchingWaitingJobs(({ name }) => name !== 'd', transportClosedError())
    await bad
    for (const id of [1, 2, 4]) box.resolveInFlight(id)
    await Promise.all([first, second, good])
    t.equal(names(), 'abd')
  },
)
