/** Draws and measures a picture with four coloured quarters, which shows whether it was scrambled or turned. */
import { Buffer } from 'node:buffer'
import type { Driver } from '../browsers/driver.js'

/** The colours at the top left, top right, bottom left and bottom right. */
export const quarters = [
  [220, 40, 40],
  [40, 180, 60],
  [40, 70, 210],
  [240, 210, 50],
]

/** The quarters after a quarter turn to the right. */
export const turned = [2, 0, 3, 1].map((index) => quarters[index] ?? [])

/** Lossy encoding changes a plain colour by less than this, out of 255. */
const errorMax = 20

/** Returns the picture as a JPEG. */
export async function drawQuarters(driver: Driver, width: number, height: number): Promise<Buffer> {
  const draw = (colours: number[][], width: number, height: number) => {
    const canvas = Object.assign(document.createElement('canvas'), { width, height })
    const context = canvas.getContext('2d')
    if (context === null) throw new Error('Nothing can be drawn.')
    context.scale(width / 2, height / 2)
    for (const [index, colour] of colours.entries()) {
      context.fillStyle = `rgb(${colour})`
      context.fillRect(index % 2, index >> 1, 1, 1)
    }
    return canvas.toDataURL('image/jpeg').split(',')[1] ?? ''
  }
  return Buffer.from(await driver.evaluate(draw, quarters, width, height), 'base64')
}

/** A rectangle of a page in CSS pixels, of which a screenshot may have a multiple. */
type Area = Readonly<Record<'x' | 'y' | 'width' | 'height' | 'pageWidth', number>>

/** Returns the colour in the middle of each quarter of an area of a screenshot. */
export function measureQuarters(driver: Driver, png: Uint8Array, area: Area): Promise<number[][]> {
  const measure = async (base64: string, { x, y, width, height, pageWidth }: Area) => {
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))
    const bitmap = await createImageBitmap(new Blob([bytes]))
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d')
    if (context === null) throw new Error('Nothing can be drawn.')
    context.drawImage(bitmap, 0, 0)
    const scale = bitmap.width / pageWidth
    return [0, 1, 2, 3].map((index) => {
      const left = (x + width * (index % 2 ? 0.75 : 0.25)) * scale
      const top = (y + height * (index >> 1 ? 0.75 : 0.25)) * scale
      return [...context.getImageData(left, top, 1, 1).data.subarray(0, 3)]
    })
  }
  return driver.evaluate(measure, Buffer.from(png).toString('base64'), area)
}

/** Returns a line for each quarter whose colour is wrong. */
export function differences(shown: number[][], wanted: number[][]): string[] {
  return wanted.flatMap((colour, index) => {
    const isClose = (value: number, channel: number) =>
      Math.abs(value - (shown[index]?.[channel] ?? Number.NaN)) <= errorMax
    return colour.every(isClose) ? [] : [`quarter ${index} is ${shown[index]}, not ${colour}`]
  })
}
