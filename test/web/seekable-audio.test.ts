/** Tests the rewriting of voice messages, with recordings of the browsers' fake microphones. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import t from 'tap'
import { mediaTypeOf } from '../../client/messaging/files/media-type.js'
import { seekableAudio } from '../../client/web/page/audio/seekable-audio.js'
import { playableAudioBlobOf } from '../../client/web/page/audio-types.js'
import { repositoryFile } from '../support/vectors.js'

/**
 * The beginning of the SHA-256 of each rewritten recording. Chromium, Firefox and WebKitGTK play, replay and seek these
 * files, and FFmpeg decodes them without errors. Repeat those checks if a hash changes.
 */
const rewrittenHashes = {
  'firefox.webm': '3dfc53d997c5bab1',
  'chromium.webm': 'f942975804002131',
  'webkitgtk-opus.mp4': 'f19de40b22188f2a',
  'webkitgtk-aac.mp4': 'b29768759864ce67',
}

const recordingOf = (name: string) =>
  new Uint8Array(readFileSync(repositoryFile(`test/fixtures/recordings/${name}`)))
const hashOf = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex').slice(0, 16)

for (const [name, hash] of Object.entries(rewrittenHashes)) {
  t.test(name, async (t) => {
    const recording = recordingOf(name)
    const type = mediaTypeOf(recording)
    const blob = playableAudioBlobOf([recording.subarray(0, 9_000), recording.subarray(9_000)])
    const played = new Uint8Array((await blob?.arrayBuffer()) ?? [])
    t.equal(hashOf(played), hash, 'a stored recording is rewritten before it is played')
    t.equal(mediaTypeOf(played), type, 'it keeps its type')
    t.equal(seekableAudio(played, type), played, 'it is rewritten only once')

    const cut = recording.slice(0, 12_345)
    const rescued = seekableAudio(cut, type)
    t.ok(rescued !== cut && rescued.length > 7_000, 'a recording that is cut off is rewritten too')

    const changes = fc.array(fc.tuple(fc.nat(1_000), fc.nat(255)), { maxLength: 8 })
    const staysSmall = fc.property(changes, (changes) => {
      const damaged = recording.slice()
      for (const [at, byte] of changes) damaged[at] = byte
      return seekableAudio(damaged, type).length < 2 * recording.length
    })
    await t.resolves(fc.assert(staysSmall, { seed: 1, numRuns: 200 }), 'damage does no harm')
  })
}

t.test('a file that claims billions of samples is left as it is', async (t) => {
  const hostile = recordingOf('webkitgtk-opus.mp4')
  const run = Buffer.from(hostile).indexOf('trun') + 4
  // Without flags, the samples take no space in the file.
  hostile.set([0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff], run)
  t.equal(seekableAudio(hostile, 'audio/mp4'), hostile)
})

t.test('a file of a million empty clusters is left as it is', async (t) => {
  const clusters = Buffer.alloc(3_000_000, Uint8Array.of(0xe7, 0x81, 0))
  const hostile = new Uint8Array(Buffer.concat([recordingOf('firefox.webm'), clusters]))
  t.ok(seekableAudio(hostile, 'audio/webm') === hostile)
})

t.test('a file whose clusters overlap is left as it is', async (t) => {
  // Each cluster has a timestamp, and a block group whose size reaches to the end of the file.
  const clusters = Buffer.alloc(8_000, Uint8Array.of(0xe7, 0x81, 0, 0xa0, 0, 0, 0, 0))
  for (let end = 8; end <= clusters.length; end += 8) {
    clusters.writeUint32BE(0x1000_0000 + clusters.length - end, end - 4)
  }
  const hostile = new Uint8Array(Buffer.concat([recordingOf('firefox.webm'), clusters]))
  t.equal(seekableAudio(hostile, 'audio/webm').length, hostile.length)
})
