/** Tests how Node.js reduces pictures for sending and for profiles. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { crc32 } from 'node:zlib'
import sharp from 'sharp'
import t from 'tap'
import { pictureToSend, smallPicture } from '../../client/library/index.js'
import { pictureFileBytesMax } from '../../client/library/limits.js'
import { isAnimated } from '../../client/messaging/files/is-animated.js'
import { profilePictureBytesMax } from '../../proto/limits.js'
import { matches } from '../support/matches.js'
import { smallJpeg } from '../support/small-jpeg.js'
import { repositoryFile } from '../support/vectors.js'

type Colour = readonly number[]

function drawn(width: number, height: number, colourAt: (x: number, y: number) => Colour) {
  const channels = colourAt(0, 0).length as 1 | 2 | 3 | 4
  const pixels = new Uint8Array(channels * width * height)
  for (let at = 0; at < width * height; at++) {
    pixels.set(colourAt(at % width, Math.floor(at / width)), channels * at)
  }
  return sharp(pixels, { raw: { width, height, channels } })
}

const filled = (...colour: Colour) => drawn(64, 64, () => colour)
/** Pads a picture, so that it is too large to be sent as it is. */
const heavy = (picture: Uint8Array) => Buffer.concat([picture, Buffer.alloc(300_000)])
const words = (...numbers: number[]) => Buffer.from(Uint32Array.from(numbers).buffer).swap32()

function chunk(name: string, body: Uint8Array): Buffer {
  const named = Buffer.concat([Buffer.from(name), body])
  return Buffer.concat([words(body.length), named, words(crc32(named))])
}

const withChunks = (png: Buffer, ...chunks: Buffer[]) =>
  Buffer.concat([png.subarray(0, 33), ...chunks, png.subarray(33)])

/** Returns the stored RGBA values at a position, given as shares of the width and height. It ignores profile and orientation. */
async function colourAt(picture: Uint8Array, x = 0.5, y = 0.5): Promise<Colour> {
  const decoding = sharp(picture, { ignoreIcc: true }).ensureAlpha().raw()
  const { data, info } = await decoding.toBuffer({ resolveWithObject: true })
  const at = 4 * (Math.floor(y * info.height) * info.width + Math.floor(x * info.width))
  return [...data.subarray(at, at + 4)]
}

const isNear = (seen: Colour, wanted: Colour) =>
  wanted.every((value, i) => Math.abs(value - (seen[i] ?? Number.NaN)) <= 6)

/** Returns the reduced picture, its preview, and the profile picture. */
async function allResultsOf(picture: Uint8Array) {
  const { content, options } = await pictureToSend(heavy(picture))
  return { content, preview: options.preview, profile: await smallPicture(picture) }
}

t.test('every kind of JPEG and PNG keeps its colour', async (t) => {
  const red = [217, 42, 38]
  const p3 = () => filled(...red).withIccProfile('p3')
  const deep = filled(...red).pipelineColourspace('rgb16')
  const plain = await filled(200, 60, 50).png().toBuffer()
  const p3Primaries = words(31_270, 32_900, 68_000, 32_000, 26_500, 69_000, 15_000, 6_000)
  const cases: Record<string, [Promise<Buffer> | Buffer, Colour]> = {
    'Display P3 JPEG': [p3().jpeg({ quality: 100 }).toBuffer(), red],
    'progressive JPEG': [p3().jpeg({ progressive: true }).toBuffer(), red],
    'interlaced PNG': [p3().png({ progressive: true }).toBuffer(), red],
    '16-bit PNG': [deep.toColourspace('rgb16').png().toBuffer(), red],
    'palette PNG': [
      filled(...red)
        .png({ palette: true })
        .toBuffer(),
      red,
    ],
    'grey JPEG': [smallJpeg(90), [90, 90, 90]],
    '16-bit grey PNG': [filled(90).toColourspace('grey16').png().toBuffer(), [90, 90, 90]],
    'linear PNG': [withChunks(plain, chunk('gAMA', words(100_000))), [229, 133, 122]],
    'PNG with the usual gamma': [withChunks(plain, chunk('gAMA', words(45_455))), [200, 60, 50]],
    'PNG with primaries': [
      withChunks(plain, chunk('gAMA', words(45_455)), chunk('cHRM', p3Primaries)),
      [218, 37, 33],
    ],
    'PNG with code points': [withChunks(plain, chunk('cICP', Uint8Array.of(12, 13, 0, 1))), red],
  }
  for (const [kind, [picture, wanted]] of Object.entries(cases)) {
    for (const [use, result] of Object.entries(await allResultsOf(await picture))) {
      const seen = await colourAt(result)
      t.ok(isNear(seen, wanted), `${kind}, ${use}: ${seen}`)
    }
  }
})

t.test('a CMYK JPEG is converted by its profile, or else as browsers do', async (t) => {
  const printed = await filled(200, 60, 50).withIccProfile('cmyk').jpeg().toBuffer()
  const byProfile = [...(await sharp(printed).raw().toBuffer()).subarray(0, 3)]
  t.ok(isNear(await colourAt((await allResultsOf(printed)).content), byProfile))

  const picture = await filled(200, 60, 50).toColourspace('cmyk').jpeg().toBuffer()
  const inks = sharp(picture).pipelineColourspace('cmyk').toColourspace('cmyk')
  const [cyan = 0, magenta = 0, yellow = 0, black = 0] = await inks.raw().toBuffer()
  const wanted = [cyan, magenta, yellow].map((ink) => ((255 - ink) * (255 - black)) / 255)
  const seen = await colourAt((await allResultsOf(picture)).content)
  t.ok(isNear(seen, wanted), `${seen} for ${wanted}`)
})

t.test('all eight orientations are applied, and no Exif remains', async (t) => {
  // The stored quarters have the shades 0 and 80 at the top, and 160 and 240 below.
  const quarters = () => drawn(96, 64, (x, y) => [(x < 48 ? 0 : 80) + (y < 32 ? 0 : 160)])
  const topCorners = ['0,1', '1,0', '3,2', '2,3', '0,2', '2,0', '3,1', '1,3']
  for (const [index, wanted] of topCorners.entries()) {
    for (const format of ['jpeg', 'png'] as const) {
      const turned = quarters().withMetadata({ orientation: index + 1 })
      const results = await allResultsOf(await turned.toFormat(format).toBuffer())
      for (const [use, result] of Object.entries(results)) {
        const corners = await Promise.all([0.2, 0.8].map((x) => colourAt(result, x, 0.2)))
        const seen = corners.map(([shade = 0]) => Math.round(shade / 80)).join()
        t.equal(seen, wanted, `${format} ${index + 1}, ${use}`)
        t.notOk(Buffer.from(result).includes('Exif'))
      }
    }
  }
})

t.test('a small photo is sent unchanged, with an upright preview', async (t) => {
  const photo = await sharp(smallJpeg(0, 600, 300))
    .withMetadata({ orientation: 6 })
    .toBuffer()
  const { content, options } = await pictureToSend(new Blob([photo]))
  t.ok(photo.equals(content))
  matches(t, options, { width: 300, height: 600 })
  matches(t, await sharp(options.preview).metadata(), { width: 24, height: 48 })
})

t.test('a profile picture is the centre, and stays within its limit', async (t) => {
  const framed = drawn(600, 300, (x) => [x >= 150 && x < 450 ? 200 : 0])
  const profile = await smallPicture(await framed.png().toBuffer())
  matches(t, await sharp(profile).metadata(), { width: 192, height: 192 })
  t.ok(isNear(await colourAt(profile, 0.05), [200]))
  const noise = createHash('shake128', { outputLength: 3 * 192 * 192 }).digest()
  const noisy = sharp(noise, { raw: { width: 192, height: 192, channels: 3 } }).png()
  t.ok((await smallPicture(await noisy.toBuffer())).length <= profilePictureBytesMax)
})

t.test('a logo on a transparent ground stays visible', async (t) => {
  const logo = (...ink: Colour) => drawn(64, 64, (x) => [...ink, x < 32 ? 255 : 0]).png()
  for (const white of [logo(255, 255, 255), logo(255).toColourspace('grey16')]) {
    const { content, preview, profile } = await allResultsOf(await white.toBuffer())
    for (const result of [content, preview]) {
      t.ok(isNear(await colourAt(result, 0.2), [255, 255, 255, 255]))
      t.equal((await colourAt(result, 0.8))[3], 0)
    }
    t.ok(isNear(await colourAt(profile, 0.8), [51, 51, 51]), 'a profile gets a dark ground')
  }
  const black = await smallPicture(await logo(0, 0, 0).toBuffer())
  t.ok(isNear(await colourAt(black, 0.8), [255, 255, 255]), 'or a white one')
  const { content } = await allResultsOf(await filled(1, 2, 3, 255).png().toBuffer())
  t.equal((await sharp(content).metadata()).format, 'jpeg', 'an unused alpha channel is dropped')
})

t.test('an animated PNG is sent as it is, with a preview', async (t) => {
  const still = await filled(1, 2, 3).png().toBuffer()
  const control = (n: number) => chunk('fcTL', words(n, 64, 64, 0, 0, 0x1_0002, 0).subarray(0, 26))
  const start = still.indexOf('IDAT') + 4
  const data = still.subarray(start, start + still.readUInt32BE(start - 8))
  const moving = Buffer.concat([
    withChunks(still, chunk('acTL', words(2, 0)), control(0)).subarray(0, -12),
    ...[control(1), chunk('fdAT', Buffer.concat([words(2), data])), still.subarray(-12)],
  ])
  const { content, options } = await pictureToSend(heavy(moving))
  t.ok(heavy(moving).equals(content) && options.preview.length > 0)
  t.equal(isAnimated(still), false)
})

t.test('the area is limited, not the longer side', async (t) => {
  const sizeOf = async (width: number, height: number) => {
    const { options, content } = await pictureToSend(heavy(smallJpeg(9, width, height)))
    matches(t, await sharp(content).metadata(), { width: options.width, height: options.height })
    return [options.width, options.height]
  }
  t.strictSame(await sizeOf(1_080, 12_000), [480, 5_333])
  t.strictSame(await sizeOf(60_000, 200), [16_383, 55])
  const flat = await pictureToSend(smallJpeg(9, 4_104))
  t.equal(flat.options.width, 1_600, 'a small file with more pixels than the page shows')
})

t.test('each limit is reached, and one step beyond it the error names it', async (t) => {
  const padded = Buffer.concat([smallJpeg(9, 15_000, 14_000)], 12_000_000)
  matches(t, await pictureToSend(Readable.from([padded])), { options: { width: 1_656 } })
  await t.rejects(pictureToSend(smallJpeg(9, 15_000, 14_001)), /limit is 210 megapixels/)
  await t.rejects(pictureToSend(new Uint8Array(pictureFileBytesMax + 1)), /limit is 100 MB/)

  const progressive = await filled(1, 2, 3).jpeg({ progressive: true }).toBuffer()
  progressive.writeUInt32BE(5_001 * 65_536 + 10_000, progressive.indexOf('ffc2', 0, 'hex') + 5)
  await t.rejects(pictureToSend(progressive), /50 megapixels for a progressive JPEG/)
  const interlaced = await filled(1, 2, 3).png({ progressive: true }).toBuffer()
  const header = Buffer.concat([words(10_000, 5_001), interlaced.subarray(24, 29)])
  interlaced.set(chunk('IHDR', header), 8)
  await t.rejects(pictureToSend(interlaced), /50 megapixels for an interlaced PNG/)
})

t.test('files that are not supported pictures are rejected', async (t) => {
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'
  for (const file of [svg, '', '\x89PNG\r\n\x1a\nand so on', '\xff\xd8\xff\xe0']) {
    await t.rejects(smallPicture(Buffer.from(file, 'latin1')), { code: 'invalid-input' })
  }
})

const moduleAt = (path: string) => JSON.stringify(repositoryFile(`dist/client/${path}.js`).href)

async function outputOf(script: string, ...options: string[]): Promise<unknown> {
  const args = [...options, '--input-type=module', '--eval', script]
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout)
}

t.test('without sharp, the original loses its metadata and has a warning', async (t) => {
  const photo = await filled(1, 2, 3)
    .withExif({ IFD0: { Make: 'Acme' } })
    .jpeg()
    .toBuffer()
  t.ok(photo.includes('Acme'))
  const script = `
    const { pictureToSend } = await import(${moduleAt('library/chats/small-picture')})
    const { content, ...rest } = await pictureToSend(Buffer.from('${photo.toString('hex')}', 'hex'))
    console.log(JSON.stringify({ ...rest, hasCamera: Buffer.from(content).includes('Acme') }))`
  matches(t, await outputOf(script, '--no-addons'), {
    hasCamera: false,
    options: { width: 64, height: 64 },
    warning: /sharp does not load/,
  })
})

t.test('the commands leave libvips only its decoders for JPEG and PNG', async (t) => {
  const script = `
    const codecs = await import(${moduleAt('platform/files/picture-codecs')})
    codecs.restrictPictureDecoders()
    const sharp = await codecs.loadSharp()
    const create = { width: 8, height: 8, channels: 3, background: 'red' }
    const decoded = []
    for (const format of ['jpeg', 'png', 'gif', 'tiff', 'webp']) {
      const file = await sharp({ create }).toFormat(format).toBuffer()
      await sharp(file).metadata().then(() => decoded.push(format), () => {})
    }
    console.log(JSON.stringify(decoded))`
  t.strictSame(await outputOf(script), ['jpeg', 'png'])
})
