/**
 * Tests that MP4, MOV and WebM files lose their location. ffmpeg and exiftool made the fixtures: android.mp4 has the location
 * in `loci`, `©xyz`, XMP and a subtitle track, apple.mov in Apple's keys beside a timecode track and uncompressed sound,
 * fragments.mp4 in `loci`, and lake.webm in its tags and a subtitle track.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { ALL_FORMATS, BufferSource, EncodedPacketSink, Input } from 'mediabunny'
import t from 'tap'
import { stripMetadata } from '../../../client/messaging/files/picture-details/strip-metadata.js'
import { matches } from '../../support/matches.js'
import { repositoryFile } from '../../support/vectors.js'

const fixture = (path: string) => readFileSync(repositoryFile(`test/fixtures/${path}`))
const stripped = (content: Uint8Array) => Buffer.from(stripMetadata(content))
const android = fixture('videos/android.mp4')

/** The digests of results in which ffmpeg decodes the same frames and sound, and exiftool finds the rotation but no location. */
const checkedDigests = {
  'android.mp4': '3d34225e498060f1',
  'apple.mov': '5c892610daee53de',
  'fragments.mp4': '0ba4f617852d2c45',
}

function box(type: string, payload: string): Buffer {
  const content = Buffer.from(`size${type}${payload}`, 'latin1')
  content.writeUInt32BE(content.length)
  return content
}

for (const [name, digest] of Object.entries(checkedDigests)) {
  t.test(`${name} loses its location, and nothing moves`, async (t) => {
    const original = fixture(`videos/${name}`)
    const result = stripped(original)
    t.match(original.toString('latin1'), /by the lake/, 'the input is left as it was')
    t.notMatch(result.toString('latin1'), /by the lake|48\.8577|loci|©xyz|xmpmeta|tmcd/)
    t.equal(result.length, original.length)
    t.equal(createHash('sha256').update(result).digest('hex').slice(0, 16), digest)
    t.ok(stripped(result).equals(result), 'a second pass changes nothing')
  })
}

t.test('what vendors add is removed', async (t) => {
  const gap = box('mdat', 'freeGPS by the lake')
  const additions = { uuid: box('uuid', 'by the lake'), sefd: box('sefd', 'by the lake'), gap }
  for (const [name, addition] of Object.entries(additions)) {
    t.notOk(stripped(Buffer.concat([android, addition])).includes('lake'), name)
  }
  const trailed = Buffer.concat([android, Buffer.from('by the lake SEFT')])
  t.ok(stripped(trailed).equals(stripped(android)), 'a trailer that is no box')
})

t.test('a MOV file without a type box is recognised', async (t) => {
  const old = fixture('videos/apple.mov')
  old.write('wide', 4)
  t.notOk(stripped(old).includes('48.8577'))
  const text = Buffer.from('The free lunch')
  t.ok(stripped(text).equals(text), 'a text with such a word is not')
})

t.test('a video that cannot be understood is refused', async (t) => {
  const changed = (type: string, offset: number, value: number) => {
    const content = Buffer.from(android)
    content.writeUInt32BE(value, content.indexOf(type) + offset)
    return content
  }
  const damaged = {
    'cut off': android.subarray(0, android.indexOf('stco')),
    'a chunk outside the media data': changed('stco', 12, android.length),
    'more chunks than its table holds': changed('stco', 8, 2 ** 32 - 1),
    'more samples than its table holds': changed('stsc', 16, 2 ** 32 - 1),
    'a box larger than its parent': changed('trak', -4, 2 ** 31),
  }
  for (const [name, content] of Object.entries(damaged)) {
    t.throws(() => stripMetadata(content), { code: 'invalid-input' }, name)
  }
})

t.test('voice messages keep their sound', async (t) => {
  for (const name of ['webkitgtk-aac.mp4', 'webkitgtk-opus.mp4']) {
    const original = fixture(`recordings/${name}`)
    const at = original.indexOf('mdat')
    const sound = (content: Buffer) => content.subarray(at, at - 4 + original.readUInt32BE(at - 4))
    t.ok(sound(stripped(original)).equals(sound(original)), name)
  }
})

const inputOf = (content: Uint8Array) =>
  new Input({ source: new BufferSource(content), formats: ALL_FORMATS })

async function packetsOf(content: Uint8Array): Promise<string[]> {
  const packets: string[] = []
  for (const track of await inputOf(content).getTracks()) {
    for await (const { timestamp, data } of new EncodedPacketSink(track).packets())
      packets.push(`${track.type} ${timestamp} ${Buffer.from(data).toString('base64')}`)
  }
  return packets
}

for (const name of ['videos/lake.webm', 'recordings/chromium.webm', 'recordings/firefox.webm']) {
  t.test(`${name} loses its metadata, and keeps every packet`, async (t) => {
    const original = fixture(name)
    const result = stripped(original)
    const metadata = /by the lake|48\.8577|Lavf|Chrome|QTmuxing/
    matches(t, original.toString('latin1'), metadata)
    t.notMatch(result.toString('latin1'), metadata)
    t.equal((await inputOf(result).getMetadataTags()).creationTime, undefined)
    t.strictSame(await packetsOf(result), await packetsOf(original))
    t.ok(stripped(result).equals(result), 'forwarding changes nothing more')
  })
}

t.test('an interrupted WebM is accepted, and a damaged one is refused', async (t) => {
  const recording = fixture('recordings/firefox.webm')
  const whole = stripped(recording)
  const isStartOfWhole = (part: Buffer) =>
    part.length > 8_000 && part.equals(whole.subarray(0, part.length))
  t.ok(
    Array.from({ length: 400 }, (_, i) => stripped(recording.subarray(0, 9_000 + i))).every(
      isStartOfWhole,
    ),
  )
  const damaged = fixture('videos/lake.webm')
  const tagsId = Buffer.from('1254c367', 'hex')
  damaged[damaged.lastIndexOf(tagsId)] = 0
  t.throws(() => stripped(damaged), /This video is damaged/)
})
