/**
 * A HEIC photo and a video as a phone makes them. Both show the quartered picture, stored lying with a quarter turn to the
 * right. pillow-heif made the photo, in Display P3. ffmpeg made the video: four seconds with a tone, a location, and a key
 * frame each second. Its HD version has to be scaled, and its sound to be converted.
 */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { repositoryFile } from '../../support/vectors.js'
import type { Driver } from '../browsers/driver.js'

export const heicPhoto = readFileSync(repositoryFile('test/fixtures/photos/quarters.heic'))
/** WebKitGTK ignores the colour profile of a converted photo. */
export const srgbHeicPhoto = readFileSync(repositoryFile('test/fixtures/photos/quarters.srgb.heic'))

/** Returns the video, padded with a box that players skip. */
export function paddedVideo(megabytes: number, name = 'quarters.mp4'): Buffer {
  const padding = Buffer.alloc(megabytes * 2 ** 20)
  padding.writeUInt32BE(padding.length)
  padding.write('free', 4)
  return Buffer.concat([readFileSync(repositoryFile(`test/fixtures/videos/${name}`)), padding])
}

/** Returns the colours of the quarters of a picture or video in Chromium. */
export function coloursOf(driver: Driver, selector: string): Promise<number[][]> {
  return driver.evaluate(async (selector) => {
    const source = document.querySelector<HTMLImageElement | HTMLVideoElement>(selector)
    const context = new OffscreenCanvas(40, 40).getContext('2d')
    if (source === null || context === null) throw new Error(`${selector} cannot be drawn.`)
    if ('decode' in source) await source.decode()
    context.drawImage(source, 0, 0, 40, 40)
    return [0, 1, 2, 3].map((i) => [
      ...context.getImageData(i % 2 ? 30 : 10, i >> 1 ? 30 : 10, 1, 1).data.subarray(0, 3),
    ])
  }, selector)
}

/** Plays the last video of a chat in Chromium, and measures it. */
export async function playLastVideo(driver: Driver, name: string) {
  await driver.see('.video', name)
  await driver.click('.message:last-child [aria-label^="Play the video"]')
  const selector = `.log video[aria-label="${name}"]`
  await driver.see(selector)
  const facts = await driver.evaluate(async (selector) => {
    const video = document.querySelector(selector) as HTMLVideoElement & {
      webkitAudioDecodedByteCount: number
    }
    video.playbackRate = 4
    await new Promise((resolve, reject) => {
      video.onended = resolve
      video.onerror = reject
      video.play().catch(reject)
    })
    return {
      size: [video.videoWidth, video.videoHeight],
      seconds: Math.round(video.duration),
      hasSound: video.webkitAudioDecodedByteCount > 0,
    }
  }, selector)
  return { facts, colours: await coloursOf(driver, selector) }
}
