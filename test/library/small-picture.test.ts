/** Tests making a profile picture from an arbitrary image in Node.js. */
import jpeg from 'jpeg-js'
import { PNG } from 'pngjs'
import t from 'tap'
import { pictureToSend, smallPicture } from '../../client/library/index.js'
import { concatBytes } from '../../proto/basics/bytes.js'
import { profilePictureBytesMax } from '../../proto/limits.js'
import { matches } from '../support/matches.js'

const [width, height] = [600, 300]
const red = [220, 30, 30]
const blue = [30, 30, 220]

/**
 * Returns the RGBA pixels of a test image. Its central square is red on the left and blue on the right, and the rest is
 * black.
 */
function pixels(): Uint8Array {
  const data = new Uint8Array(4 * width * height)
  for (let at = 0; at < width * height; at++) {
    const x = at % width
    const isInside = x >= (width - height) / 2 && x < (width + height) / 2
    data.set([...(isInside ? (x < width / 2 ? red : blue) : [0, 0, 0]), 255], 4 * at)
  }
  return data
}

/** Makes a profile picture of `file`, and returns the colours of its top left, bottom left and top right corners. */
async function cornersOf(file: Uint8Array): Promise<string[]> {
  const small = await smallPicture(file)
  const { data, width: side, height: other } = jpeg.decode(small, { useTArray: true })
  if (side !== other) throw new Error('It is no square.')
  const colourAt = (x: number, y: number) => {
    const at = 4 * (Math.floor(y * side) * side + Math.floor(x * side))
    const [r = 0, , b = 0] = data.subarray(at)
    return r > 150 && b < 90 ? 'red' : b > 150 && r < 90 ? 'blue' : `${data.subarray(at, at + 3)}`
  }
  return [colourAt(0.1, 0.1), colourAt(0.1, 0.9), colourAt(0.9, 0.1)]
}

/**
 * Returns the test image as a JPEG.
 * @param turn The EXIF orientation.
 */
function photo(turn: number): Uint8Array {
  const plain = new Uint8Array(jpeg.encode({ data: pixels(), width, height }, 90).data)
  const notes = [...Buffer.from('Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01'), 0, turn]
  const head = [0xff, 0xe1, 0, notes.length + 6, ...notes, 0, 0, 0, 0]
  return concatBytes(plain.subarray(0, 2), Uint8Array.from(head), plain.subarray(2))
}

t.test('crops a photo to its centre and rotates it by its EXIF orientation', async (t) => {
  t.strictSame(await cornersOf(photo(1)), ['red', 'red', 'blue'])
  t.strictSame(await cornersOf(photo(3)), ['blue', 'blue', 'red'], 'upside down')
  t.strictSame(await cornersOf(photo(6)), ['red', 'blue', 'red'], 'turned to the right')
  t.strictSame(await cornersOf(photo(8)), ['blue', 'red', 'blue'], 'turned to the left')
  t.notMatch(Buffer.from(await smallPicture(photo(6))).toString('latin1'), 'Exif')
})

t.test('sends a small photo unchanged, with an upright preview', async (t) => {
  const { content, options } = await pictureToSend(photo(6))
  t.strictSame(content, photo(6))
  matches(t, options, { width: height, height: width })
  t.ok(options.preview.length <= 1_200)
  matches(t, jpeg.decode(options.preview), { width: 24, height: 48 })
})

t.test('accepts a PNG and turns transparent pixels white', async (t) => {
  const png = new PNG({ width, height })
  png.data = Buffer.from(pixels())
  t.strictSame(await cornersOf(PNG.sync.write(png)), ['red', 'red', 'blue'])
  png.data.fill(0)
  const { data } = jpeg.decode(await smallPicture(PNG.sync.write(png)), { useTArray: true })
  t.ok((data[0] ?? 0) > 250)
})

t.test('stays within the size limit for noise that compresses badly', async (t) => {
  const data = Uint8Array.from({ length: 4 * 400 * 400 }, (_, i) => (i * 7_919 * (i % 13)) % 256)
  const noise = jpeg.encode({ data, width: 400, height: 400 }, 95).data
  t.ok((await smallPicture(noise)).length <= profilePictureBytesMax)
})

t.test('rejects files that are not supported pictures', async (t) => {
  for (const file of ['<svg/>', '', '\x89PNG\r\n\x1a\nand so on', '\xff\xd8\xff\xe0']) {
    await t.rejects(smallPicture(Buffer.from(file, 'latin1')), { code: 'invalid-input' })
  }
})
