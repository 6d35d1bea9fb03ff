/** Tests the table-driven protobuf codecs of the chat page against the generated ones. */
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import t from 'tap'
import { loadVectors, repositoryFile } from '../support/vectors.js'
import { codecs as generatedCodecs } from './samples.js'

interface Vectors {
  readonly messages: Record<string, Record<string, string>>
  readonly refused: readonly {
    readonly kind: string
    readonly why: string
    readonly bytes: string
    readonly code: string
  }[]
}
const vectors = loadVectors('proto') as Vectors

/** Returns the codecs of all messages, bundled in the same way as the page. */
async function pageCodecs(): Promise<typeof generatedCodecs> {
  const root = fileURLToPath(repositoryFile('.'))
  const { shortMessages } = await import(String(repositoryFile('tools/short-messages.mjs')))
  const { outputFiles, metafile } = await build({
    entryPoints: [fileURLToPath(new URL('samples.js', import.meta.url))],
    plugins: [shortMessages(root)],
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'node',
  })
  const inputs = Object.keys(metafile.inputs)
  t.notOk(
    inputs.some((file) => /protobufjs|generated/.test(file)),
    'without the generated code',
  )
  const code = Buffer.from(outputFiles[0]?.contents ?? []).toString('base64')
  return (await import(`data:text/javascript;base64,${code}`)).codecs
}

const hex = (bytes: Uint8Array | undefined) => Buffer.from(bytes ?? []).toString('hex')
const bytesOf = (text: string) => Uint8Array.from(Buffer.from(text, 'hex'))

t.test('the page encodes and decodes every message as nodes do', async (t) => {
  const codecs = await pageCodecs()
  t.strictSame(Object.keys(codecs), Object.keys(vectors.messages))
  for (const [kind, messages] of Object.entries(vectors.messages)) {
    const codec = codecs[kind]
    for (const [which, bytes] of Object.entries(messages)) {
      t.equal(hex(codec?.encode(codec.decode(bytesOf(bytes)))), bytes, `${kind}: ${which}`)
      const written = codec?.values[which]
      t.equal(hex(codec?.encode(written)), bytes, `${kind}: ${which}, written`)
    }
  }
  for (const { kind, why, bytes, code } of vectors.refused) {
    const refusal = { name: 'RefusedError', code }
    t.throws(() => codecs[kind]?.decode(bytesOf(bytes)), refusal, `${kind}: ${why}`)
  }
})

/** Returns the re-encoded bytes in hex, or the code with which they are refused. */
function outcomeOf(codec: (typeof generatedCodecs)[string] | undefined, bytes: Uint8Array): string {
  try {
    return hex(codec?.encode(codec.decode(bytes)))
  } catch (error) {
    return String((error as { code?: string }).code)
  }
}

t.test('the page accepts and refuses the same input as nodes', async (t) => {
  const codecs = await pageCodecs()
  for (const [kind, messages] of Object.entries(vectors.messages)) {
    const others: string[] = []
    for (const bytes of Object.values(messages).map(bytesOf)) {
      for (let at = 0; at < Math.min(bytes.length, 300); at++) {
        const damaged = bytes.with(at, (bytes[at] ?? 0) ^ (1 << (at % 8)))
        const expected = outcomeOf(generatedCodecs[kind], damaged)
        if (outcomeOf(codecs[kind], damaged) !== expected)
          others.push(`${hex(damaged)}: ${expected}`)
      }
    }
    t.strictSame(others, [], kind)
  }
})
