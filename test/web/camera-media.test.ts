/** Tests the parts of converting videos and HEIC photos that need no browser. */
import { readFileSync } from 'node:fs'
import { ALL_FORMATS, BlobSource, Input } from 'mediabunny'
import t from 'tap'
import { fileSizeMax as bytesMax } from '../../client/library/index.js'
import { runVideoJob, type VideoInfo } from '../../client/web/page/media/convert-video.js'
import { convertIfHeic, convertReceivedHeic } from '../../client/web/page/media/heic.js'
import { frameSizeFor, pictureBitrateFor } from '../../client/web/page/media/video-budget.js'
import { loadSiteFiles } from '../../client/web/site-files.js'
import { repositoryFile } from '../support/vectors.js'
import { replaceGlobal } from './replace-global.js'
import { heicPhoto, paddedVideo } from './stories/camera-files.js'

const file = new Blob([paddedVideo(12)])
const cut = (file: Blob, start: number, end: number) =>
  runVideoJob(
    { file, bytesMax, conversion: { method: 'copy', range: { start, end } } },
    () => {},
  ) as Promise<Blob>

t.test('a minute from a phone gets a bit rate that fits, and keeps its shape', async (t) => {
  const bitrate = pictureBitrateFor(bytesMax, 60, 256_000)
  t.ok(((bitrate + 256_000) * 60) / 8 < bytesMax)
  t.strictSame(frameSizeFor({ width: 2_160, height: 3_840 }, bitrate), { width: 530, height: 944 })
  const ofShortClip = pictureBitrateFor(bytesMax, 6, 0)
  t.strictSame(frameSizeFor({ width: 1_920, height: 1_080 }, ofShortClip), {
    width: 1_280,
    height: 720,
  })
  t.strictSame(frameSizeFor({ width: 320, height: 1 }, ofShortClip), { width: 320, height: 2 })
})

t.test('without codecs, a part is cut out with its rotation and sound', async (t) => {
  const { canEncode, secondsMax } = (await runVideoJob({ file, bytesMax }, () => {})) as VideoInfo
  t.strictSame([canEncode, Math.round(secondsMax.copy)], [false, 3])
  const part = await cut(file, 0.5, 3)
  const input = new Input({ source: new BlobSource(part), formats: ALL_FORMATS })
  const video = await input.getPrimaryVideoTrack()
  t.equal(await video?.getRotation(), 90)
  t.equal(
    (await video?.computePacketStats())?.packetCount,
    20,
    'no frame from outside is hidden in it',
  )
  t.equal(await (await input.getPrimaryAudioTrack())?.getCodec(), 'aac')
  t.notMatch(await part.text(), /by the lake/)
  const webm = new Blob([readFileSync(repositoryFile('test/fixtures/videos/lake.webm'))])
  t.equal((await cut(webm, 0, 1)).type, 'video/webm')
})

t.test('a part that would lack pictures or sound is refused', async (t) => {
  await t.rejects(cut(file, 1.3, 1.8), /no key frame/)
  const unknownSound = paddedVideo(1)
  unknownSound.write('zzzz', unknownSound.indexOf('mp4a'))
  unknownSound.write('zzzz', unknownSound.indexOf('esds'))
  await t.rejects(cut(new Blob([unknownSound]), 0, 2), /sound would be lost/)
})

t.test('the size of a HEIC is checked before any decoder sees it', async (t) => {
  let decodings = 0
  replaceGlobal(t, 'createImageBitmap', async () => {
    decodings += 1
    return { close: () => {} }
  })
  const stating = (width: number, height: number) => {
    const content = Buffer.from(heicPhoto)
    content.writeUInt32BE(width, content.indexOf('ispe') + 8)
    content.writeUInt32BE(height, content.indexOf('ispe') + 12)
    return new Blob([content])
  }
  await t.rejects(convertIfHeic(stating(8_192, 8_193)), /too many pixels/)
  await t.rejects(convertIfHeic(new Blob([heicPhoto.subarray(0, 60)])), /states no size/)
  const { signal } = new AbortController()
  await t.rejects(convertReceivedHeic(stating(4_096, 4_097), signal), /too many pixels/)
  t.equal(decodings, 0)
  const largest = stating(8_192, 8_192)
  t.equal(await convertIfHeic(largest), largest, 'a browser with a decoder gets the file itself')
})

t.test('libheif is served unchanged, and only its worker may run it', async (t) => {
  const site = loadSiteFiles({ mixnet: { kind: 'nym' } })
  for (const name of ['libheif.js', 'libheif.wasm']) {
    const published = readFileSync(repositoryFile(`node_modules/libheif-js/libheif-wasm/${name}`))
    t.ok(published.equals(site.get(name)?.content ?? new Uint8Array()), name)
  }
  t.equal(
    site.get('heic-worker.js')?.policy,
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'",
  )
  for (const name of ['index.html', 'video-worker.js'])
    t.match(site.get(name)?.policy, /script-src 'self';/)
})
