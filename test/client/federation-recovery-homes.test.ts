/** Tests how homes store the decisions about a federation recovery, and how the users of a shared home learn of one. */
import { join } from 'node:path'
import t from 'tap'
import 'fake-indexeddb/auto'
import '../library/page-locks.js'
import { createInMemoryStorage } from '../../client/library/homes/storage-location.js'
import { createActiveNames } from '../../client/library/messenger/active-names.js'
import { openPageHome } from '../../client/library/page/home.js'
import type { RookeryEvent } from '../../client/library/rookery.js'
import { toHomeNotification } from '../../client/rpc/server/home-events.js'
import { streamBackupPartsOf } from '../../client/store/backup.js'
import { openHome } from '../../client/store/home.js'
import { restoreHomeFromBackup } from '../../client/store/restore.js'
import { runFederationCommand } from '../../client/tui/federation-command.js'
import { encodeCertifiedManifest } from '../../proto/members/manifest.js'
import { recoveryFingerprintOf } from '../../proto/members/recovery.js'
import { scryptCost } from '../support/cheap-home.js'
import { certify, claimName, extendFederation, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { until } from '../support/until.js'
import { callsOf } from './calls-of.js'
import { startRecoveringMembers } from './recovering-members.js'

t.test('every kind of home stores a shorter chain, and replaces only the given pin', async (t) => {
  const genesis = testFederation(1)
  const recovered = recoverFederation(genesis)
  const claim = claimName(genesis, 'bob')
  const update = claimName(genesis, 'bob', { action: 'update', sequence: 1, previous: claim.id })
  const [pinned, older] = [certify(genesis, update), certify(recovered, claim)]
  const folder = join(t.testdir(), 'home')
  const homes = {
    SQLite: openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost }),
    IndexedDB: await openPageHome({ name: 'recovered', passphrase: 'horse', scryptCost }),
    memory: createInMemoryStorage(),
  }
  for (const [kind, home] of Object.entries(homes)) {
    const { memory } = home
    const sequence = async () => (await memory.loadCertificate('bob'))?.registration.sequence
    await memory.saveManifests(extendFederation(extendFederation(genesis)).chain)
    await memory.saveManifests(recovered.chain)
    const restored = createInMemoryStorage()
    await restoreHomeFromBackup(restored, streamBackupPartsOf(home, Date.now()))
    for (const store of [memory, restored.memory]) {
      const chain = (await store.loadManifests()).map(encodeCertifiedManifest)
      t.strictSame(chain, recovered.chain.map(encodeCertifiedManifest), kind)
    }
    await memory.saveCertificate(pinned)
    await memory.replaceCertificate?.(older, undefined)
    t.equal(await sequence(), 1, kind)
    await memory.replaceCertificate?.(pinned, older)
    t.equal(await sequence(), 0, kind)
    await memory.replaceCertificate?.(older, undefined)
    t.equal(await sequence(), undefined, kind)
    await home.close()
  }
})

t.test('a late subscriber of a shared home is warned, and decides in the chat', async (t) => {
  const members = await startRecoveringMembers(t)
  const { genesis } = members
  const place = createInMemoryStorage()
  await place.memory.saveCertificate(certify(genesis, claimName(genesis, 'bob')))
  const recovered = recoverFederation(genesis)
  const fingerprint = recoveryFingerprintOf(recovered.entry.recovery.id)
  members.serve(recovered, [])
  const client = await members.enter({ memory: place.memory })
  const { federationId } = genesis
  const names = createActiveNames({ place, client, federationId, options: {} })
  t.teardown(() => names.close())
  const rookery = await names.activeName()
  const events: RookeryEvent[] = []
  rookery.onEvent((event) => events.push(event))
  await until(() => events.length === 1)

  const calls = callsOf(rookery)
  const type = (input: string) => runFederationCommand(calls, input)
  t.ok((await type('')).endsWith(`If it matches: /federation accept ${fingerprint}`))
  await t.rejects(type('accept 0000'), { code: 'invalid-input' })
  matches(t, await type(`accept ${fingerprint.toUpperCase()}`), /^This home follows a recovery/)
  matches(t, await type('accept-name bob'), /does not have this name[\s\S]+accept-name bob yes$/)
  matches(t, await rookery.lookup('bob'), { status: 'held', pinned: 'conflict' })
  await t.rejects(type('repeat bob'), { code: 'not-owner' })
  await type('accept-name bob yes')
  matches(t, await rookery.lookup('bob'), { status: 'absent' })
  matches(
    t,
    events.map((event) => toHomeNotification(event, { conversation: () => undefined })),
    [
      { kind: 'warning', data: { code: 'federation-recovery', sentence: /federation show$/ } },
      { kind: 'warning', data: { code: 'name-conflict', sentence: /federation show bob$/ } },
    ],
  )
})
