/** Tests `--traffic`, and the JSON-RPC methods for the traffic mode. */
import t from 'tap'
import { TrafficControl } from '../../client/mixnet/traffic-modes.js'
import { connectIfListening, homeSocketPath } from '../../client/rpc/connection/home-socket.js'
import { openRemoteCalls } from '../../client/rpc/connection/remote-calls.js'
import { matches } from '../support/matches.js'
import { callsOf, silentTalk } from './calls-of.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'
import { rookeryInProcess } from './rookery-in-process.js'
import { expectAnswer } from './serve-schema.js'

t.test('an invalid mode is rejected, also from the environment', async (t) => {
  const refused = {
    exitCode: 2,
    stderr: /--traffic must be one of balanced, save-data, maximum, not fast\./,
  }
  matches(t, await rookeryInProcess(['whoami', '--traffic', 'fast'], {}), refused)
  matches(t, await rookeryInProcess(['whoami'], { ROOKERY_TRAFFIC: 'fast' }), refused)
})

t.test('the methods report a transport that has no traffic modes', async (t) => {
  t.strictSame(await callsOf({}).ask('traffic.show', {}), {})
  await t.rejects(callsOf({}).ask('traffic.set', { mode: 'maximum' }), { code: 'unreachable' })
  await t.rejects(callsOf({ client: {} as never }).ask('traffic.set', { mode: 'maximum' }), {
    code: 'invalid-input',
    message: 'A nym-client has no traffic modes.',
  })
})

t.test('init stores the mode, and programs can change it through serve', async (t) => {
  const place = await fourMembers(t)
  const ann = commandsOf(t, place, 'ann')
  matches(t, await ann.run('init', place.at(0).invite, '--traffic', 'save-data'), { exitCode: 0 })
  matches(t, await ann.run('register', 'ann', '--traffic', 'maximum'), { exitCode: 0 })
  const { home } = JSON.parse((await ann.run('whoami', '--json')).stdout)
  const stop = await ann.stay('serve')
  const socket = await connectIfListening(homeSocketPath(home))
  const { signal } = new AbortController()
  const remote = socket && (await openRemoteCalls(socket, { signal, feedback: silentTalk }))
  if (remote === undefined) throw new Error('serve does not answer.')

  const shown = await remote.request('traffic.show', {})
  expectAnswer('traffic.show', shown)
  t.strictSame(shown, { mode: 'save-data', sentBytes: 0, receivedBytes: 0 })
  matches(t, await ann.run('lookup', 'ann', '--traffic', 'maximum'), {
    exitCode: 0,
    stderr: /--traffic maximum has no effect: rookery serve has this home open, and uses save-data/,
  })
  matches(t, await remote.request('traffic.set', { mode: 'maximum' }), { mode: 'maximum' })
  t.notMatch((await ann.run('lookup', 'ann', '--traffic', 'maximum')).stderr, /no effect/)
  await t.rejects(remote.request('traffic.set', { mode: 'fast' }), /one of balanced, save-data/)

  const reports = t.capture(TrafficControl.prototype, 'noteActivity')
  for (const [method, count] of [
    ['traffic.noteActivity', 1],
    ['nodes', 1],
    ['conversations', 0],
    ['traffic.show', 0],
  ] as const) {
    await remote.request(method, {})
    t.equal(reports().length, count, `activity of ${method}`)
  }
  remote.close()
  await stop()
})
