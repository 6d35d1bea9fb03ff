/**
 * Tests what the terminal shows of a conversation at a nymCHAT server, with a real server and store, and a simple list
 * in place of the mixnet.
 */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import t from 'tap'
import { openContactView } from '../../client/cli/nymchat/chat.js'
import { createLocalNymchatCalls } from '../../client/cli/nymchat/with-nymchat.js'
import { systemClock } from '../../client/core/ports.js'
import { type OnlineAccount, toStoredMessage } from '../../client/library/nymchat/online-account.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { createNymchatClient, generateMessageSecrets } from '../../client/nymchat/client.js'
import { resolveRecipient } from '../../client/rpc/nymchat/requests.js'
import { openAndLockDatabase } from '../../client/store/database.js'
import { type NymchatText, openNymchatAccountStore } from '../../client/store/nymchat-store.js'
import { openVault } from '../../client/store/vault.js'
import { encryptAndSignBody } from '../../proto/nymchat/encryption.js'
import { p256Signer, portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { NymchatClient } from '../../tools/fuzz/nymchat-client.js'
import { openNymchatWorld, type SentFrame } from '../../tools/fuzz/nymchat-world.js'
import { matches } from '../support/matches.js'

const secrets = () => generateMessageSecrets((length) => new Uint8Array(randomBytes(length)))

async function opened(t: { teardown(run: () => unknown): void; testdir(): string }) {
  const world = await openNymchatWorld()
  t.teardown(() => world.close())
  const database = openAndLockDatabase(join(t.testdir(), 'rookery.db'))
  t.teardown(() => database.close())
  const accounts = openNymchatAccountStore(database, openVault(randomBytes(32)), { server: 's@g' })
  const account = accounts.create('alice')
  const memory = accounts.memory('alice')
  const listeners = new Set<(text: NymchatText) => void>()
  const problems: string[] = []
  const { privateKey = new Uint8Array() } = account
  const hear = (said: readonly SentFrame[]) => {
    for (const { senderTag, text } of said) {
      if (senderTag === 'alice') client.hear({ bytes: Buffer.from(text) })
    }
  }
  const client = createNymchatClient({
    server: 's@g',
    name: 'alice',
    signer: p256Signer(privateKey),
    privateKey,
    secrets,
    contacts: memory.contacts,
    seen: memory.seen,
    signatures: portableSignatures,
    clock: systemClock,
    timeoutMs: 60_000,
    firstContact: 'look-up',
    asker: {
      address: 'alice@g',
      async send(_address, bytes) {
        void world.server.handle(bytes, 'alice' as SenderTag).then(() => hear(world.said()))
      },
    },
    onMessage: (message) => {
      const text = memory.add(toStoredMessage(message))
      for (const listener of listeners) listener(text)
    },
    onProblem: ({ code }) => void problems.push(code),
    onFault: (fault) => {
      throw fault
    },
  })
  t.teardown(() => client.close())
  await client.register()
  const online: OnlineAccount = {
    account,
    memory,
    client,
    address: 'alice@g',
    serverKeys: () => undefined,
    noteActivity: () => undefined,
    registered: () => undefined,
    onText(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
  const calls = createLocalNymchatCalls(
    { account, memory, online: () => online },
    new AbortController().signal,
  )
  return { world, online, calls, hear, problems, alice: account.publicKey }
}

t.test('shows the messages of both sides with their states, and marks them as read', async (t) => {
  const { world, online, calls, hear, problems, alice } = await opened(t)
  const bob = new NymchatClient(world, 'bob')
  t.equal(await bob.register(), 'success')
  const view = await openContactView(calls, 'bob')
  const { port } = view
  let changes = 0
  const stop = port.onChange(() => {
    changes += 1
  })
  matches(t, port.view(), { title: 'bob', status: /alice at a nymCHAT server/, items: [] })

  const reports = t.capture(online, 'noteActivity')
  t.equal(await port.submit('hello'), 'stay')
  t.equal(reports().length, 1, 'sending is activity, and reading the texts again is not')
  t.equal(await port.submit('//slash'), 'stay')
  const body = encryptAndSignBody({ kind: 'chat', text: 'hi' }, bob.signer, alice, secrets())
  hear(await bob.send('alice', body))
  await online.client.settled()
  await new Promise<void>((resolve) => {
    if (port.view().items.length === 3) resolve()
    else port.onChange(() => port.view().items.length === 3 && resolve())
  })
  matches(t, port.view().items, [
    { isOwn: true, sender: 'alice', text: 'hello', state: 'accepted', isAlarming: false },
    { isOwn: true, text: '/slash', state: 'accepted' },
    { isOwn: false, sender: 'bob', text: 'hi', isAlarming: false },
  ])
  t.notOk(online.memory.texts().some(({ isShown }) => !isShown))
  t.ok(changes >= 3)

  await t.rejects(port.submit('/bogus'), /Commands: \/help, \/quit/)
  t.equal(await port.submit('/help'), 'stay')
  matches(t, port.view().items.at(-1), { kind: 'notice', text: /\/quit/, isAlarming: false })
  t.equal(await port.submit('/quit'), 'quit')
  view.showNotice('Something is odd.')
  matches(t, port.view().items.at(-1), { kind: 'notice', text: 'Something is odd.' })
  stop()
  t.strictSame(problems, [])
})

t.test('a stranger with a similar name does not get messages meant for another user', async (t) => {
  const { world, online } = await opened(t)
  const stranger = { peer: 'Bob', direction: 'in', text: 'hi', atMs: 1 } as const
  online.memory.add({ ...stranger, isDirect: false, isVerified: true, isShown: true })
  t.equal(await resolveRecipient(online, 'bob'), 'Bob', 'nobody else is meant')
  t.equal(await new NymchatClient(world, 'bob').register(), 'success')
  t.equal(await resolveRecipient(online, 'bob'), 'bob')
  t.equal(await resolveRecipient(online, 'Bob'), 'Bob')
})

t.test('a message that the server refuses is reported, and stays in the chat', async (t) => {
  const { calls } = await opened(t)
  const view = await openContactView(calls, 'nobody')
  const { port } = view
  await t.rejects(port.submit('hello'), { code: 'unknown-name' })
  matches(t, port.view().items, [{ text: 'hello', state: 'refused', isAlarming: true }])
})
