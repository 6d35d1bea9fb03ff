import { readdirSync } from 'node:fs'
import { createServer } from 'node:http'
import { builtinModules } from 'node:module'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import vm from 'node:vm'
import { build } from 'esbuild'
import { chromium } from 'playwright-core'
import t from 'tap'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { encodeCertifiedManifest } from '../../proto/members/manifest.js'
import { encodeCertificate } from '../../proto/names/certificate.js'
import { chromiumLaunchOptions, skip } from '../support/chromium.js'
import { certify, claimName, testFederation } from '../support/federation.js'
import { repositoryFile } from '../support/vectors.js'

const folder = fileURLToPath(repositoryFile('proto/'))
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
  (file) => file.endsWith('.ts') && !/^(generated|nym-api)\//.test(file),
)

/** Bundles all of proto/ into one script that puts its exports into the global `proto`. */
async function bundle(): Promise<string> {
  const result = await build({
    stdin: {
      contents: files.map((file) => `export * from './${file.replace(/ts$/, 'js')}'`).join('\n'),
      resolveDir: folder,
    },
    bundle: true,
    platform: 'browser',
    target: 'es2022',
    format: 'iife',
    globalName: 'proto',
    write: false,
    logLevel: 'silent',
    metafile: true,
  })
  const foreign = Object.keys(result.metafile.inputs).filter(
    (path) =>
      !/(^|\/)(proto|node_modules\/(@noble\/(ciphers|curves|hashes)|@scure\/base|protobufjs|long))\/|<stdin>/.test(
        path,
      ),
  )
  if (foreign.length > 0) throw new Error(`proto reaches for ${foreign.join(', ')}`)
  return result.outputFiles[0]?.text ?? ''
}

const federation = testFederation(4)
const certificate = certify(federation, claimName(federation, 'alice'), { siblings: 5 })
const facts = JSON.stringify({
  federationId: bytesToHex(federation.federationId),
  genesis: bytesToHex(encodeCertifiedManifest(federation.chain[0])),
  certificate: bytesToHex(encodeCertificate(certificate)),
})
/**
 * A script that verifies a certificate offline, as a page would, and reports its name. It also checks that a tampered
 * copy fails.
 */
const script = `(({ federationId, genesis, certificate }) => {
  const { hexToBytes, portableSignatures: signatures } = proto
  const manifest = proto.decodeCertifiedManifest(hexToBytes(genesis))
  const chain = proto.verifyGenesisAndStartChain(manifest, hexToBytes(federationId), signatures)
  const read = proto.decodeCertificate(hexToBytes(certificate))
  const opened = proto.openCertificate(read, chain, signatures)
  try {
    proto.openCertificate({ ...read, round: 1 }, chain, signatures)
  } catch (error) {
    return opened.registration.name + ' ' + error.code
  }
})(${facts})`

/** A script that encrypts and decrypts a nymCHAT message. */
const nymchatScript = `(() => {
  const [alice, bob] = [1, 2].map((digit) => new Uint8Array(32).fill(digit))
  const [sender, recipient] = [alice, bob].map(proto.p256Signer)
  const secrets = { ephemeralPrivateKey: alice, salt: alice.slice(16), iv: alice.slice(20) }
  const saying = { kind: 'chat', text: 'hé ✓ 🔐' }
  const body = proto.encryptAndSignBody(saying, sender, recipient.publicKey, secrets)
  const travelled = proto.parseJson(proto.stringifyLikePython(body))
  return proto.verifyAndDecryptBody(travelled, sender.publicKey, bob, proto.portableSignatures).text
})()`

t.test(
  'proto bundles for browsers and needs only the language, TextEncoder and TextDecoder',
  async (t) => {
    const text = await bundle()
    const required = [...text.matchAll(/(?:require\(|from |import\()\s*["']([^"']+)["']/g)]
    const builtin = required.filter(([, name = '']) =>
      builtinModules.includes(name.replace(/^node:/, '')),
    )
    t.strictSame(builtin, [])
    // This context has only the language and text encoding: no process, Buffer, crypto, timers or sockets.
    const context = vm.createContext({ TextDecoder, TextEncoder })
    vm.runInContext(text, context)
    t.equal(vm.runInContext(script, context), 'alice bad-signature')
    t.equal(vm.runInContext(nymchatScript, context), 'hé ✓ 🔐')
  },
)

t.test('a real browser verifies a certificate', { skip }, async (t) => {
  const text = await bundle()
  const server = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html; charset=utf-8')
    response.end('<!doctype html><title>proto</title>')
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const browser = await chromium.launch(chromiumLaunchOptions())
  t.teardown(async () => {
    await browser.close()
    server.close()
  })
  const page = await browser.newPage()
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  await page.addScriptTag({ content: text })
  t.equal(await page.evaluate(script), 'alice bad-signature')
})
