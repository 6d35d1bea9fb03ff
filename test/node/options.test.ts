/**
 * Tests how a node reads its settings: from files in any encoding, from container environments, and with passphrases of
 * older versions.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { osHomeDirectory } from '../../client/platform/files/folders.js'
import { parseCliOptions } from '../../node/cli/options.js'
import { readExistingPassphrase, readPassphrase } from '../../node/cli/passphrases.js'
import { createKeyFile, openKeyFile } from '../../node/keys/key-file.js'
import { temporaryDirectory } from './support/directory.js'

t.test('ignores environment variables set by Kubernetes, and reports a misspelt one', async (t) => {
  const ofKubernetes = {
    ROOKERY_NODE_SERVICE_HOST: '10.0.0.7',
    ROOKERY_NODE_PORT: 'tcp://10.0.0.7:7470',
    ROOKERY_NODE_PORT_7470_TCP_ADDR: '10.0.0.7',
  }
  const said = { ROOKERY_NODE_DATA: '~/node\r', ROOKERY_NODE_LISTEN: '', ROOKERY_NODE_TLS: ' ' }
  const chosen = parseCliOptions({}, { ...ofKubernetes, ...said, ROOKERY_NODE_LOG_LEVEL: 'WARN' })
  t.equal(chosen.text('data'), join(osHomeDirectory(), 'node'))
  t.equal(chosen.get('log-level'), 'warn')
  t.notOk(chosen.has('listen') || chosen.has('tls'), 'an empty one is not set')
  const misspelt = { ...ofKubernetes, ROOKERY_NODE_PORTS: '7470' }
  t.throws(() => parseCliOptions({}, misspelt), { message: 'Unknown option: ROOKERY_NODE_PORTS' })
})

t.test('reads a configuration file written by PowerShell', async (t) => {
  const config = join(temporaryDirectory(t), 'config.json')
  writeFileSync(config, Buffer.from('\ufeff{\r\n  "data": "~/schlüssel"\r\n}\r\n', 'utf16le'))
  t.equal(parseCliOptions({ config }, {}).text('data'), join(osHomeDirectory(), 'schlüssel'))
})

t.test('keys of older versions open with their original passphrase file', async (t) => {
  const directory = temporaryDirectory(t)
  const contents = ['horse\n', '\ufeffhorse\r\n', Buffer.from('\ufeffhorse\r\n', 'utf16le')]
  for (const [i, content] of [...contents, Buffer.from('schlüssel', 'latin1')].entries()) {
    const data = join(directory, `${i}`)
    mkdirSync(data)
    const file = join(directory, `passphrase-${i}`)
    writeFileSync(file, content)
    // Decodes the file as older versions did.
    const [line = ''] = readFileSync(file, 'utf8').split(/\r?\n/)
    const { publicKey } = createKeyFile(join(data, 'node.key'), 'node key', Buffer.from(line))
    const chosen = parseCliOptions({ data, 'passphrase-file': file }, {})
    const opened = openKeyFile(join(data, 'node.key'), 'node key', readExistingPassphrase(chosen))
    t.strictSame(opened.publicKey, publicKey)
    if (i < 3)
      t.equal(Buffer.from(readPassphrase(chosen) ?? []).toString(), 'horse', 'for new keys')
    else t.throws(() => readPassphrase(chosen), { name: 'UsageError', message: /Latin-1/ })
  }
})
