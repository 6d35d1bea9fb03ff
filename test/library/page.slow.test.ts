/** Tests pages in Chromium, bundled as docs/library.md describes, against a user in Node.js who replies. */
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { chromium } from 'playwright-core'
import t from 'tap'
import type { PageOptions } from '../../client/library/browser.js'
import { openRookery, restoreHome } from '../../client/library/index.js'
import { startCluster } from '../../tools/testing/index.js'
import { scryptCost } from '../support/cheap-home.js'
import { chromiumLaunchOptions, skip } from '../support/chromium.js'
import { matches } from '../support/matches.js'
import { repositoryFile } from '../support/vectors.js'
import type { PageApi } from './page-home.js'

declare const pageApi: PageApi

async function serveExample(folder: string) {
  const bundle = fileURLToPath(repositoryFile('docs/examples/bundle.mjs'))
  await promisify(execFile)(process.execPath, [bundle, folder])
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://page')
    const type = pathname.endsWith('.js') ? 'text/javascript' : 'text/html'
    readFile(join(folder, pathname)).then(
      (file) => response.writeHead(200, { 'content-type': type }).end(file),
      () => response.writeHead(404).end(),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return { url: `http://127.0.0.1:${port}`, server }
}

t.test('the library runs in Chromium', { skip }, async (t) => {
  const cluster = await startCluster({ users: ['bob'] })
  t.teardown(() => cluster.close())
  const { invite, mixnet, users } = cluster
  const folder = t.testdir({ 'home.html': '<!doctype html><script src="home.js"></script>' })
  const { url, server } = await serveExample(folder)
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  const browser = await chromium.launch(chromiumLaunchOptions())
  t.teardown(() => browser.close())

  await t.test('rookery/names resolves a name and verifies a signature', async (t) => {
    await users.bob.records.set('text', 'open')
    const signature = await users.bob.sign('hello', 'file')
    const resolveDir = fileURLToPath(repositoryFile('.'))
    const stdin = { contents: "export * from 'rookery/names'", resolveDir }
    await build({ stdin, bundle: true, format: 'esm', outfile: join(folder, 'names.js') })
    const page = await browser.newPage()
    await page.goto(`${url}/home.html`)
    const options = {
      invite,
      mixnet: { ...mixnet, workerUrl: '/rookery/worker.js' },
      timeoutMs: 120_000,
    }
    const answers = await page.evaluate(
      async (given) => {
        const names = await (await import(`${location.origin}/names.js`)).openNames(given.options)
        const { name } = await names.verify('hello', given.signature, 'file')
        return [name, (await names.resolve(name)).values]
      },
      { options, signature },
    )
    t.strictSame(answers, ['bob', { text: ['open'] }])
    await page.close()
  })

  await t.test('the example page sends a message and shows the reply', async (t) => {
    const page = await browser.newPage()
    page.setDefaultTimeout(120_000)
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(error.message))
    await page.goto(`${url}/page.html?${new URLSearchParams({ invite, api: mixnet.apiUrl })}`)
    await page.fill('[name=own]', 'alice')
    await page.fill('[name=to]', 'bob')
    await page.fill('[name=text]', 'hello from a page')
    await page.click('button')
    for await (const message of users.bob.messages()) {
      matches(t, message, { sender: 'alice', text: 'hello from a page' })
      await message.reply('hello page')
      await message.done()
      break
    }
    await page.waitForFunction(() => {
      const log = document.querySelector('#log')?.textContent ?? ''
      return log.includes('(stored)') && log.includes('bob: hello page')
    })
    t.strictSame(errors, [])
    await page.close()
  })

  await t.test(
    'data persists in the browser, and only one page at a time can open it',
    async (t) => {
      const entryPoints = [fileURLToPath(new URL('page-home.js', import.meta.url))]
      await build({ entryPoints, bundle: true, outfile: join(folder, 'home.js') })
      const context = await browser.newContext()
      const open = async (options: Partial<PageOptions>) => {
        const page = await context.newPage()
        await page.goto(`${url}/home.html`)
        const name = await page.evaluate(([given, apiUrl]) => pageApi.open(given, apiUrl), [
          options,
          mixnet.apiUrl,
        ] as const)
        return { page, name }
      }
      t.equal((await open({})).name, 'invalid-input', 'there is no home yet, and no invite')
      const { page: first } = await open({ invite })
      t.strictSame(await first.evaluate(() => pageApi.register('paula')), ['live'])
      t.equal(await first.evaluate(() => pageApi.send('bob', 'hello')), 'stored')
      t.equal((await open({})).name, 'locked')
      await users.bob.send('paula', 'one')
      await users.bob.send('paula', 'two')
      t.equal(await first.evaluate(() => pageApi.next(true)), 'one')
      t.equal(await first.evaluate(() => pageApi.next(false)), 'two')
      t.equal(await first.evaluate(() => pageApi.sendFile('bob', 500_000)), 'waiting')
      // Close the tab as a user would, without shutting the library down.
      await first.close()

      t.equal((await open({ passphrase: 'cow' })).name, 'passphrase')
      const { page: second, name } = await open({})
      t.equal(name, 'paula')
      t.equal(await second.evaluate(() => pageApi.next(true)), 'two', 'it was not dealt with')
      t.strictSame(await second.evaluate(() => pageApi.history('@bob')), [
        'hello',
        'one',
        'two',
        '',
      ])
      t.equal(await second.evaluate(() => pageApi.send('bob', 'I am back')), 'stored')
      const sent = (await users.bob.history('@paula')).find((message) => message.file !== undefined)
      matches(t, sent?.file, { name: 'counted.bin', type: 'application/octet-stream' })
      const parts: Uint8Array[] = []
      for await (const part of users.bob.fileOf(sent?.key ?? '')) parts.push(part)
      t.ok(Buffer.concat(parts).every((byte, i) => byte === i % 251))
      t.equal(Buffer.concat(parts).length, 500_000, 'the next page has sent the rest')
      await users.bob.sendFile('paula', new Uint8Array(70_000))
      await second.waitForFunction(() => pageApi.fileSize('@bob').then((size) => size === 70_000))
      const file = await second.evaluate(() => pageApi.backup())
      await second.evaluate(() => pageApi.close())
      t.strictSame(await second.evaluate(() => pageApi.remove()), [])

      const onDisk = { home: join(t.testdir(), 'paula'), passphrase: 'horse' }
      await restoreHome({ ...onDisk, scryptCost }, Uint8Array.from(file), 'battery')
      // The mixnet settings come from the page's backup.
      const rookery = await openRookery(onDisk)
      t.equal(rookery.name, 'paula')
      await rookery.replaceDevices()
      matches(t, await rookery.send('bob', 'from a disk'), { state: 'stored' })
      const pieces: Uint8Array[] = []
      for await (const piece of rookery.backup('battery')) pieces.push(piece)
      await rookery.close()
      const back = [...Buffer.concat(pieces)]

      await second.evaluate((given) => pageApi.beginToRestore('new', given), back)
      // Close the page in the middle of the restore.
      await second.close()
      const { page: third, name: half } = await open({ home: 'new' })
      t.equal(half, 'invalid-input', 'there is no home, and no invite')
      t.equal(await third.evaluate((given) => pageApi.restore('new', given), back), 'paula')
      await third.close()
      const { page: fourth, name: restored } = await open({ home: 'new' })
      t.equal(restored, 'paula')
      await fourth.evaluate(() => pageApi.replaceDevices())
      t.strictSame(await fourth.evaluate(() => pageApi.history('@bob')), [
        ...['hello', 'one', 'two', '', 'I am back', '', 'from a disk'],
      ])
      t.equal(await fourth.evaluate(() => pageApi.send('bob', 'from a page again')), 'stored')
      await fourth.evaluate(() => pageApi.close())

      const { page: further } = await open({ invite })
      const code = await further.evaluate(() => pageApi.request('bob'))
      matches(t, await users.bob.devices.add(code), [{ isHere: true }, { isHere: false }])
      t.strictSame(
        await further.evaluate(() => pageApi.join('bob')),
        ['live'],
        'it is a device of his now',
      )
    },
  )
})
