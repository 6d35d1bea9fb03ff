/** Tests fetching an invite by the name of a web site: which URLs are requested, and which responses are accepted. */
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import t from 'tap'
import { fetchInvite, parseInviteUrl } from '../../client/cli/invite-site.js'
import { parseInviterNameFromLink } from '../../client/cli/inviter.js'
import { parseRoute } from '../../client/web/page/links.js'
import { formatInvitationCode } from '../../proto/invites/invitation-code.js'
import { formatInvite, inviteFilePath, parseInvite } from '../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { matches } from '../support/matches.js'
import { rookery } from './rookery.js'
import { filled } from './small-federation.js'

const address = formatMixnetAddress([filled(1), filled(2), filled(3)])
const invite = { federationId: filled(4), addresses: [address] }
const text = formatInvite(invite)

/**
 * Starts a local web server.
 * @returns Its host and port.
 */
async function serve(t: { teardown(run: () => void): void }, answer: RequestListener) {
  const server = createServer(answer)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => {
    server.close()
    server.closeAllConnections()
  })
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

t.test('an invitation that was percent-encoded keeps its code and its inviter', async (t) => {
  const code = formatInvitationCode(filled(5).subarray(0, 16), filled(6))
  const link = `https://community.example/#/anna?${text}-${code}`
  const partly = link.replace('rookery:', 'rookery%3A').replaceAll('@', '%40')
  for (const encoded of [
    partly,
    link.replace('rookery:', 'rook\u200bery:'),
    encodeURIComponent(link).replaceAll('-', '%2d'),
    `https://filter.example/?url=${encodeURIComponent(partly)}&id=7`,
  ]) {
    t.equal(parseInviteUrl(encoded), undefined, 'it is not taken for a web site')
    t.strictSame(parseInvite(encoded), { ...invite, code })
    t.equal(parseInviterNameFromLink(encoded), 'anna')
  }
  t.strictSame(parseRoute(new URL(partly.replaceAll('%', '%25')).hash), {
    conversation: '@anna',
    invite: `${text}-${code}`,
  })
})

t.test('recognises site addresses, and derives the URL of their invite', async (t) => {
  const file = `https://community.example${inviteFilePath}`
  const cases: readonly (readonly [said: string, asked: string | undefined])[] = [
    ['community.example', file],
    [' Community.Example. ', file],
    ['“community.example”', file],
    ['https://community.example', file],
    ['https://community.example/', file],
    ['community.example:8443', `https://community.example:8443${inviteFilePath}`],
    ['https://community.example/join', 'https://community.example/join'],
    ['127.0.0.1:8080', `http://127.0.0.1:8080${inviteFilePath}`],
    ['localhost:8080', `http://localhost:8080${inviteFilePath}`],
    ['[::1]:8080', `http://[::1]:8080${inviteFilePath}`],
    // These already contain an invite, so no site has to be asked.
    [text, undefined],
    [`https://community.example/#${text}`, undefined],
    ['hello', undefined],
    ['hello there. friend', undefined],
    ['', undefined],
  ]
  for (const [said, asked] of cases) t.equal(parseInviteUrl(said)?.href, asked, said)
  t.throws(() => parseInviteUrl('http://community.example'), { message: /not secure.*https/ })
})

t.test('reads the invite from the file, or from a page that contains it', async (t) => {
  const host = await serve(t, ({ url }, response) => {
    if (url === '/moved') response.writeHead(302, { location: inviteFilePath }).end()
    else if (url === '/page') response.end(`<html><a href="${text}">Join</a></html>`)
    else if (url === inviteFilePath) response.end(`\ufeff${text}\r\n`)
    else response.writeHead(404).end()
  })
  const asking = { fetch, signal: AbortSignal.timeout(60_000) }
  for (const path of ['', '/page', '/moved']) {
    const at = parseInviteUrl(`${host}${path}`)
    t.strictSame(at && (await fetchInvite(at, asking)), invite, path)
  }
})

function* endless() {
  for (;;) yield 'x'.repeat(65_536)
}

t.test('rejects bad redirects, and responses without a valid invite', async (t) => {
  const host = await serve(t, ({ url }, response) => {
    const to = (location: string) => response.writeHead(302, { location }).end()
    if (url === '/round') to('/round')
    else if (url === '/elsewhere') to('ftp://127.0.0.1/invite')
    else if (url === '/cut-off') response.end(text.slice(0, 150))
    else if (url === '/page') response.end('<html>Welcome</html>')
    else if (url === '/latin') response.end(Buffer.from(`für ${text}`, 'latin1'))
    else if (url === '/endless') pipeline(endless(), response).catch(() => {})
    else response.writeHead(404).end()
  })
  const cases: readonly (readonly [path: string, message: RegExp])[] = [
    ['', /status 404.*full invite/],
    ['/round', /redirects too many times/],
    ['/elsewhere', /redirects to ftp:.*not allowed/],
    ['/cut-off', /has no valid invite.*cut off/],
    ['/page', /has no valid invite/],
    ['/latin', /an older encoding/],
    ['/endless', /longer than 262144 bytes/],
  ]
  const asking = { fetch, signal: AbortSignal.timeout(60_000) }
  for (const [path, message] of cases) {
    const at = parseInviteUrl(`${host}${path}`) ?? new URL('http://127.0.0.1')
    await t.rejects(fetchInvite(at, asking), { name: 'UsageError', message }, path)
  }
})

t.test('an https address is not followed to http', async (t) => {
  const asked: string[] = []
  const location = 'http://community.example/'
  // This fake fetch makes no network request. It only records the URLs.
  const pretended: typeof fetch = async (url) => {
    asked.push(String(url))
    return new Response(null, { status: 301, headers: { location } })
  }
  const at = parseInviteUrl('community.example') ?? new URL('https://x')
  const signal = AbortSignal.timeout(60_000)
  await t.rejects(fetchInvite(at, { fetch: pretended, signal }), { message: /redirects to http:/ })
  t.strictSame(asked, [at.href])
})

t.test('rookery init fetches the invite from the site, and shows what it contains', async (t) => {
  const asked: (string | undefined)[] = []
  // One server acts as both the site and the network's nym-api, for which it responds with 404.
  const host = await serve(t, ({ url }, response) => {
    asked.push(url)
    if (url === inviteFilePath) response.end(text)
    else response.writeHead(404).end()
  })
  const home = join(t.testdir(), 'home')
  const local = ['--mixnet', 'local', '--mixnet-api', `http://${host}`, '--home', home]
  // The timeout leaves a busy machine time to load the Nym client and to get the 404.
  const ended = await rookery(['init', host, ...local, '--timeout', '15'])
  t.equal(ended.exitCode, 5)
  t.match(ended.stderr, new RegExp(`${host} has an invite for federation ${'04'.repeat(32)}`))
  t.match(ended.stderr, /can see who gets the invite/)
  t.match(ended.stderr, /status 404; such an address mostly ends with \/api/)
  t.equal(asked[0], inviteFilePath)
  const before = asked.length
  const pasted = ['init', 'Join', 'us:', `‹${text}›`, 'see', 'you']
  matches(t, await rookery([...pasted, ...local, '--timeout', '2']), { exitCode: 5 })
  t.notOk(asked.slice(before).includes(inviteFilePath), 'an invite itself tells nobody')
  matches(t, await rookery(['init', ...local]), { exitCode: 2, stderr: /Missing invite/ })
})
