/** Creates pictures like those of cameras, for test users to send. */
import { Buffer } from 'node:buffer'
import type { Page } from 'playwright-core'

/**
 * Returns a JPEG of an evening at the sea.
 * @param page The page whose canvas draws it.
 */
export async function drawnPicture(page: Page, width: number, height: number): Promise<Buffer> {
  const size = { width, height }
  const text = await page.evaluate(({ width, height }) => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height })
    const context = canvas.getContext('2d')
    if (context === null) throw new Error('Nothing can be drawn.')
    const sky = context.createLinearGradient(0, 0, 0, height)
    const colours = ['#274060', '#d9825b', '#f6c177', '#1f4e5f', '#0b2530']
    for (const [i, colour] of colours.entries())
      sky.addColorStop([0, 0.42, 0.55, 0.56, 1][i] ?? 1, colour)
    context.fillStyle = sky
    context.fillRect(0, 0, width, height)
    context.fillStyle = '#ffe9b8'
    context.beginPath()
    context.arc(width * 0.68, height * 0.5, height * 0.07, 0, 7)
    context.fill()
    context.fillStyle = '#12202b'
    context.beginPath()
    context.moveTo(0, height * 0.56)
    context.lineTo(width * 0.2, height * 0.3)
    context.lineTo(width * 0.42, height * 0.56)
    context.fill()
    return canvas.toDataURL('image/jpeg', 0.95)
  }, size)
  return Buffer.from(text.slice(text.indexOf(',') + 1), 'base64')
}

/** Adds the EXIF data of a camera that was held upright: its make, and an orientation of a quarter turn. */
export function heldUpright(jpeg: Buffer): Buffer {
  const facts = Buffer.from(
    ['457869660000', '49492a0008000000', '0200', '0f01020004000000', '43616d00']
      .concat(['1201030001000000', '06000000', '00000000'])
      .join(''),
    'hex',
  )
  const length = Buffer.alloc(2)
  length.writeUInt16BE(facts.length + 2)
  const [begin, mark] = [jpeg.subarray(0, 2), Buffer.from('ffe1', 'hex')]
  return Buffer.concat([begin, mark, length, facts, jpeg.subarray(2)])
}
