/**
 * Tests that a copy of the browser profile cannot open locked storage, because the former plain secret is no longer on
 * disk.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type BrowserContext, chromium } from 'playwright-core'
import type { Test } from 'tap'
import {
  encryptHomeSecret,
  secretScryptCost,
} from '../../../client/web/page/account/home-secret.js'
import { readDatabases, type StoredDatabase } from '../../support/page-storage.js'
import { ChatUser } from '../chat-user.js'
import { launchOptions } from '../launch-options.js'
import type { Stage } from '../stage.js'

/** Returns the files of a profile that contain any of the `wanted` byte strings. */
function filesWith(profile: string, ...wanted: readonly Buffer[]): string[] {
  return readdirSync(profile, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((file) => {
      const content = readFileSync(file)
      return wanted.some((one) => content.includes(one))
    })
}

/**
 * Splits a secret into halves to search for. Random bytes cannot be compressed, so their first occurrence is stored
 * verbatim, but a block boundary of the database log may split it once.
 */
function halvesOf(secret: Buffer): Buffer[] {
  const half = secret.length >> 1
  return [secret.subarray(0, half), secret.subarray(half)]
}

function plainSecrets(databases: readonly StoredDatabase[]): Buffer[] {
  const rows = databases.flatMap(({ stores }) => stores.flatMap((store) => store.rows))
  return rows.flatMap(([, row]) => {
    const { content } = row as { content?: { plain?: Uint8Array } }
    return content?.plain === undefined ? [] : [Buffer.from(content.plain)]
  })
}

export async function lockedProfile(t: Test, { site, register }: Stage): Promise<void> {
  const { leo } = await register('leo')
  const profile = t.testdir()
  const contexts: BrowserContext[] = []
  const openBrowser = async () => {
    const context = await chromium.launchPersistentContext(profile, launchOptions())
    contexts.push(context)
    return ChatUser.open(context, `${site.url}#/leo`)
  }
  t.teardown(() => Promise.all(contexts.map((one) => one.close())))
  const secretsOf = async ({ page }: ChatUser) => plainSecrets(await page.evaluate(readDatabases))
  const said = 'The key is under the mat.'
  const typed = 'half a thought'
  const isThere = async (user: ChatUser) => {
    await user.isHere('lena')
    await user.hears(said)
    t.equal(await user.typed(), typed)
    t.strictSame(user.faults, [], 'the page had no error')
  }
  const unlock = async (user: ChatUser, passphrase: string) => {
    await user.fill('Passphrase', passphrase)
    await user.button('Unlock')
    await isThere(user)
  }

  const first = await openBrowser()
  await first.register('lena')
  await first.write(said)
  await first.isSaved()
  await first.page.getByRole('textbox', { name: /^Message to/ }).fill(typed)
  const [secret = Buffer.alloc(0), ...others] = await secretsOf(first)
  t.equal(secret.length, 32)
  t.strictSame(others, [])

  await t.test(
    'a profile locked by an older version still contains the plain secret',
    async (t) => {
      const { wasNeverPlain: _, ...sealed } = await encryptHomeSecret(
        secret.toString('hex'),
        'a',
        secretScryptCost,
      )
      await first.page.evaluate(saveAsSecret, sealed as unknown as Record<string, unknown>)
      t.strictSame(await secretsOf(first), [], 'a later one has taken its place')
      await first.context.close()
      t.ok(filesWith(profile, ...halvesOf(secret)).length > 0, 'the log still has it')
    },
  )

  await t.test('the plain secret is gone after the next unlock', async (t) => {
    const second = await openBrowser()
    await unlock(second, 'a')
    await second.context.close()
    t.strictSame(filesWith(profile, ...halvesOf(secret)), [])
  })

  await t.test('no plain secret remains after the lock is removed and set again', async (t) => {
    const third = await openBrowser()
    await unlock(third, 'a')
    await third.settings('Security')
    await third.page.getByText('Lock', { exact: true }).click()
    await third.button('Remove the passphrase')
    const lock = third.page.locator('details', { hasText: 'whenever the page opens' })
    const choose = async (passphrase: string) => {
      await lock.getByLabel('Passphrase', { exact: true }).fill(passphrase)
      await lock.getByLabel('Repeat passphrase').fill(passphrase)
      await third.button('Set a passphrase')
    }
    await choose('a')
    await third.see('This passphrase is easy to guess.')
    const [later = Buffer.alloc(0)] = await secretsOf(third)
    t.equal(later.length, 32)
    t.not(later.toString('hex'), secret.toString('hex'))
    const other = await ChatUser.open(third.context, `${site.url}#/leo`)
    await other.see('Rookery is open in another tab')
    await choose('otter lantern mosaic')
    await third.see('The page will ask for it when it opens.')
    await third.button('Close')
    await isThere(third)
    await other.button('Use here')
    await unlock(other, 'otter lantern mosaic')
    await third.context.close()
    for (const one of [secret, later]) t.strictSame(filesWith(profile, ...halvesOf(one)), [])
    for (const text of [said, typed]) {
      for (const encoding of ['utf8', 'utf16le'] as const) {
        t.strictSame(filesWith(profile, Buffer.from(text, encoding)), [], `${text} (${encoding})`)
      }
    }
  })

  const last = await openBrowser()
  await unlock(last, 'otter lantern mosaic')
  await leo.send('lena', 'I have it.')
  await last.hears('I have it.')
  await t.test('a second tab asks for the passphrase once', async (t) => {
    const second = await ChatUser.open(last.context, `${site.url}#/leo`)
    await second.fill('Passphrase', 'a wrong one')
    await second.button('Unlock')
    await second.page.getByRole('alert').waitFor()
    t.ok(await last.page.getByRole('main').getByText(said).isVisible(), 'the first tab stays open')
    await unlock(second, 'otter lantern mosaic')
    await last.see('Rookery is open in another tab')
    // The first tab has not kept the secret.
    await last.button('Use here')
    await unlock(last, 'otter lantern mosaic')
  })
  await last.context.close()

  const forgetful = await openBrowser()
  await forgetful.button('Forgot passphrase?')
  await forgetful.button('Delete and start again')
  await forgetful.register('anna')
  t.equal((await secretsOf(forgetful)).length, 1, 'of the new home only')
  t.strictSame(forgetful.faults, [], 'the page had no error')
}

/** Saves the secret of the only storage as an older version of the page did. This function runs inside the page. */
async function saveAsSecret(content: Record<string, unknown>): Promise<void> {
  const database = await new Promise<IDBDatabase>((resolve) => {
    const request = indexedDB.open('rookery-page')
    request.onsuccess = () => resolve(request.result)
  })
  const transaction = database.transaction('facts', 'readwrite')
  const facts = transaction.objectStore('facts')
  const names = facts.getAllKeys()
  names.onsuccess = () => {
    const name = names.result.find((one) => String(one).startsWith('secret '))
    facts.put({ name, content })
  }
  await new Promise<void>((resolve) => {
    transaction.oncomplete = () => resolve()
  })
  database.close()
}
