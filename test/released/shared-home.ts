/** One version keeps a data directory open while commands of the other version use it, as happens during an upgrade. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { startMemoryNode } from '../../tools/testing/memory-node.js'
import { inTerminal, noTerminal } from '../client/in-terminal.js'
import { temporaryFolder } from '../client/local-federation.js'
import { start } from '../client/rookery.js'
import { rookeryInProcess } from '../client/rookery-in-process.js'
import { matches } from '../support/matches.js'
import { currentVersion, type Version } from './earlier-version.js'
import { startMemoryMixnet } from './memory-mixnet.js'
import { textsIn, untilReceived } from './texts.js'

const passphrase = 'correct horse battery staple'
const programOf = ({ folder }: Version) => join(folder, 'tools/bin/rookery.mjs')

export async function shareHomes(t: Test, earlier: Version): Promise<void> {
  const folder = temporaryFolder('rookery-shared-')
  t.teardown(folder.remove)
  const passphraseFile = join(folder.path, 'passphrase')
  writeFileSync(passphraseFile, `${passphrase}\n`, { mode: 0o600 })
  const env = { ROOKERY_PASSPHRASE_FILE: passphraseFile, ROOKERY_TIMEOUT: '120' }
  const { network, addClient } = startMemoryMixnet(t)
  const { node, close } = await startMemoryNode((events) => network.open(events))
  t.teardown(close)
  const { invite } = node
  const bob = await currentVersion.library.openRookery({
    memory: true,
    invite,
    mixnet: await addClient(),
  })
  t.teardown(() => bob.close())
  await bob.register('bob')

  async function share(t: Test, name: string, holder: Version, guest: Version): Promise<void> {
    // The version that keeps the data directory open also creates it, because an older version may refuse one from a
    // newer version.
    const home = join(folder.path, name)
    const mixnet = await addClient()
    const owner = await holder.library.openRookery({ home, passphrase, invite, mixnet })
    await owner.register(name)
    await owner.close()
    const spawn = (version: Version, args: readonly string[], input?: string) => {
      const started = start([...args, '--home', home], env, input, programOf(version))
      t.teardown(() => void started.process.kill())
      return started
    }
    const run = (...args: string[]) =>
      guest === currentVersion
        ? rookeryInProcess([...args, '--home', home], env)
        : spawn(guest, args).ended
    const holding = spawn(holder, ['login', '--stay'])
    await holding.says('Online.')

    matches(t, await run('whoami'), { exitCode: 0, stdout: new RegExp(`${name}: held`) })
    matches(t, await run('lookup', 'nobody'), {
      exitCode: 3,
      stdout: /Nobody holds 'nobody'|'nobody' is not registered/,
    })
    matches(t, await run('send', 'bob', 'hello'), {
      exitCode: 0,
      stdout: /^(stored|fetched|delivered)\n$/,
    })
    await untilReceived(bob, `@${name}`, 'hello')
    t.strictSame(await textsIn(bob, `@${name}`), ['hello'])
    matches(t, await run('contacts', '--json'), { exitCode: 0, stdout: /"name":"bob"/ })
    const request = '{"jsonrpc":"2.0","id":1,"method":"whoami"}\n'
    matches(t, await spawn(guest, ['serve', '--stdio'], request).ended, {
      exitCode: 0,
      stdout: /"ready"[\s\S]*"status":"held"/,
    })
    matches(t, await run('init', invite), {
      exitCode: 1,
      stderr: /rookery init needs the home to itself, and rookery login --stay/,
    })
    matches(t, await run('export', join(folder.path, `backup of ${name}`)), {
      exitCode: 0,
      stdout: /owner keys +1/,
    })
    await t.test(
      'the chat runs in the terminal of the calling command',
      { skip: noTerminal },
      async (t) => {
        const steps = [
          { when: 'Write here', type: 'typed here\r' },
          { when: 'typed here  stored', type: '/quit\r' },
        ]
        const chat = await inTerminal(['chat', 'bob', '--home', home], env, steps, programOf(guest))
        matches(t, chat, { exitCode: 0, shown: /\?1049h[\s\S]*\?1049l/ })
        await untilReceived(bob, `@${name}`, 'typed here')
        t.strictSame(await textsIn(bob, `@${name}`), ['hello', 'typed here'])
      },
    )
    const watching = spawn(guest, ['inbox', '--watch'])
    await watching.says('Online.')
    holding.process.kill('SIGINT')
    t.equal((await holding.ended).exitCode, 0)
    matches(t, await watching.ended, {
      exitCode: 1,
      stderr:
        /had this home open.* has ended in the middle|process that ran this command has ended/,
    })
  }

  await t.test('the current version has the data directory open', (t) =>
    share(t, 'ann', currentVersion, earlier),
  )
  await t.test('the older version has the data directory open', (t) =>
    share(t, 'ada', earlier, currentVersion),
  )
}
