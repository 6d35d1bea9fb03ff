/**
 * Tests devices and backups end to end, with the in-memory mixnet, a real node and a data directory for each device.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { homesInMemory } from './homes-in-memory.js'
import { registered, textsOf } from './homes-on-network.js'

t.test('devices and backups', async (t) => {
  const homes = await homesInMemory(t)
  const { folder } = homes
  const alice = await registered(t, homes, 'alice')
  const bob = await registered(t, homes, 'bob')
  const newBob = homes.of('new-bob')
  t.equal((await bob('login')).exitCode, 0)
  t.equal((await alice('send', 'bob', 'hello there 42')).exitCode, 0)
  t.strictSame(textsOf(await bob('inbox', '--json')), ['hello there 42'])

  await t.test(
    'a second device is requested and added, and receives the messages sent afterwards',
    async (t) => {
      const alicePhone = await homes.join('alice-phone')
      const asked = await alicePhone('devices', 'request', 'alice', '--json')
      const { code } = asked.json() as { code: string }
      t.equal(
        ((await alicePhone('devices', 'request', 'alice', '--json')).json() as { code: string })
          .code,
        code,
      )
      matches(t, await alicePhone('login'), {
        exitCode: 4,
        stderr: new RegExp(`devices add ${code.slice(0, 20)}`),
      })
      matches(t, await bob('devices', 'add', code), {
        exitCode: 4,
        stderr: /does not have the owner key of 'alice'/,
      })
      const slip = code.replace(/.$/, (digit) => (digit === '0' ? '1' : '0'))
      matches(t, await alice('devices', 'add', slip), { exitCode: 2, stderr: /has a typo/ })
      matches(t, await alice('devices', 'add', code), { exitCode: 0 })
      matches(t, await alice('devices', 'add', code), {
        exitCode: 0,
        stdout: /already added/,
      })
      matches(t, await alicePhone('login'), { exitCode: 0 })
      // The first device has the owner key and is in the conversation, so it adds the phone.
      for (
        let tries = 0;
        (await alicePhone('inbox', '--all', '--json')).stdout.includes('"conversations":[]');
        tries++
      ) {
        if (tries === 10) throw new Error('The phone is not let in.')
        await alice('login')
      }
      t.equal((await bob('send', 'alice', 'to both')).exitCode, 0)
      t.ok(textsOf(await alicePhone('inbox', '--json')).includes('to both'))
      // The message is no longer new here, because it was read on the phone.
      t.ok(textsOf(await alice('inbox', '--all', '--json')).includes('to both'))
      const listed = (await bob('devices', 'list', 'alice', '--json')).json() as {
        devices: { key: string; fingerprint: string }[]
      }
      t.equal(listed.devices.length, 2)
      matches(t, await alice('devices', 'remove', '1234'), {
        exitCode: 2,
        stderr: /at least 8 digits/,
      })
      matches(t, await alice('devices', 'remove', code), { exitCode: 0, stdout: /Device removed/ })
      matches(t, await alicePhone('login'), { exitCode: 4 })
    },
  )

  await t.test('a restored backup is a new device with the message history', async (t) => {
    const file = join(folder, 'bob.backup')
    matches(t, await bob('export', file, '--json'), { exitCode: 0 })
    t.notOk(readFileSync(file).includes('alice'))
    matches(t, await bob('export', file), { exitCode: 2, stderr: /To overwrite it, add --force/ })
    matches(t, await bob('export', file, '--force'), { exitCode: 0 })
    matches(t, await bob('import', file), { exitCode: 2, stderr: /There is already a home/ })
    const other = join(folder, 'other')
    writeFileSync(other, 'wrong horse\n', { mode: 0o600 })
    matches(t, await newBob('import', file, '--backup-passphrase-file', other), {
      exitCode: 2,
      stderr: /wrong passphrase/,
    })
    t.notOk(existsSync(join(folder, 'new-bob')))
    const made = await newBob('import', file, '--replace-device', '--json')
    matches(t, made, { exitCode: 0 })
    matches(t, made.json(), { names: [{ name: 'bob', isOwned: true, isReplaced: true }] })
    matches(t, await bob('login'), {
      exitCode: 4,
      stderr: /This device has not been added to 'bob'/,
    })
    matches(t, await newBob('login'), { exitCode: 0 })
    t.ok(textsOf(await newBob('inbox', 'alice', '--all', '--json')).includes('hello there 42'))
    matches(t, await newBob('send', 'alice', 'I am back'), { exitCode: 0, stdout: 'stored\n' })
    t.ok(textsOf(await alice('inbox', '--json')).includes('I am back'))
    matches(t, await alice('send', 'bob', 'welcome'), { exitCode: 0 })
    t.ok(textsOf(await newBob('inbox', '--json')).includes('welcome'))
  })
})
