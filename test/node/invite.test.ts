/** Tests how an operator shares a node's invite: as a line of text, a scannable QR code, or a file for a web site. */
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import decodeQR from 'qr/decode.js'
import t from 'tap'
import { runCommandLine } from '../../node/cli/program.js'
import { formatInvite, inviteFilePath, parseInvite } from '../../proto/invites/invite.js'
import { formatMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { containing, matches } from '../support/matches.js'
import { temporaryDirectory } from './support/directory.js'

const key = (byte: number) => new Uint8Array(32).fill(byte)
const address = formatMixnetAddress([key(1), key(2), key(3)])

/** Prepares a stopped node that has been connected to the mixnet before. */
async function stoppedNode(t: { teardown(run: () => void): void }) {
  const directory = temporaryDirectory(t)
  const data = join(directory, 'data')
  const tell = async (args: readonly string[], width?: number) => {
    const written = { data: '', notices: '' }
    const code = await runCommandLine([...args, '--data', data], {
      environment: {},
      width,
      stopRequested: () => new Promise(() => {}),
      data: (line) => (written.data += `${line}\n`),
      notice: (line) => (written.notices += `${line}\n`),
      abandon: () => {
        throw new Error('nothing is under way')
      },
    })
    return { code, ...written }
  }
  const { data: id } = await tell(['init'])
  writeFileSync(join(data, 'mixnet-address'), `${address}\n`)
  const federationId = Uint8Array.from(Buffer.from(id.trim(), 'hex'))
  return { directory, tell, invite: { federationId, addresses: [address] } }
}

/** Renders terminal output as an image, with one square for each half of a character. */
function photograph(lines: readonly string[]) {
  const rows = lines.flatMap((line) => {
    const characters = [...line]
    return ['▀█', '▄█'].map((dark) => characters.map((one) => dark.includes(one)))
  })
  const scale = 4
  const [width, height] = [scale * (rows[0]?.length ?? 0), scale * rows.length]
  const data = new Uint8Array(4 * width * height).fill(255)
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      if (rows[Math.floor(y / scale)]?.[Math.floor(x / scale)]) {
        data.fill(0, 4 * (y * width + x), 4 * (y * width + x) + 3)
      }
    }
  }
  return { width, height, data }
}

t.test('prints one line for scripts, and also a QR code on a terminal', async (t) => {
  const { tell, invite } = await stoppedNode(t)
  const line = `${formatInvite(invite)}\n`
  matches(t, await tell(['invite']), { code: 0, data: line, notices: '' })
  const json = JSON.parse((await tell(['invite', '--json'])).data)
  t.strictSame(parseInvite(json.invite), invite)
  t.strictSame(parseInvite(json.short), invite)

  const shown = await tell(['invite'], 80)
  t.equal(shown.data, line)
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the terminal's colours
  const code = [...shown.notices.matchAll(/\u001b\[30;107m(.*)\u001b\[0m/g)].map(
    ([, one = '']) => one,
  )
  t.ok(code.length > 0 && code.length < 30, 'it fits on a screen')
  t.equal(decodeQR(photograph(code)), json.short)
  const narrow = await tell(['invite'], 40)
  matches(t, narrow.notices, containing(json.short))
  t.notMatch(narrow.notices, /█/)
})

t.test(
  'writes the invite file into a site directory or to a path, and never overwrites another file',
  async (t) => {
    const { directory, tell, invite } = await stoppedNode(t)
    const site = join(directory, 'site')
    mkdirSync(site)
    const published = join(site, inviteFilePath)
    for (const out of [site, published]) {
      const told = await tell(['invite', '--out', out])
      matches(t, told, { code: 0, notices: /rookery init YOUR\.SITE/ })
      t.strictSame(parseInvite(readFileSync(published, 'utf8')), invite)
    }
    t.equal(statSync(published).mode & 0o044, 0o044, 'the web server may read it')
    const page = join(site, 'index.html')
    writeFileSync(page, '<h1>Welcome</h1>')
    matches(t, await tell(['invite', '--out', page]), {
      code: 2,
      data: '',
      notices: /not an invite\. Nothing/,
    })
    t.equal(readFileSync(page, 'utf8'), '<h1>Welcome</h1>')
    t.notOk(existsSync(`${page}.new`))
  },
)
