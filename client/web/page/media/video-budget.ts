/** Chooses the bit rate and the dimensions with which a video fits into a file. Bit rates are in bits a second. */
import { videoBitrates, videoPixelsMax } from '../limits.js'

export interface FrameSize {
  readonly width: number
  readonly height: number
}

/** The share of a file that is planned for. The rest is for the container, and for an encoder that overshoots. */
const plannedShare = 0.9
/** H.264 at 30 frames a second shows blocks with fewer bits a second for each pixel. */
const bitratePerPixel = 2

/** Returns the bit rate that pictures and sound may have together. */
export function totalBitrateFor(bytesMax: number, seconds: number): number {
  return (8 * bytesMax * plannedShare) / seconds
}

export function secondsThatFit(bytesMax: number, totalBitrate: number): number {
  return (8 * bytesMax * plannedShare) / totalBitrate
}

export function pictureBitrateFor(bytesMax: number, seconds: number, soundBitrate: number): number {
  return Math.floor(Math.min(videoBitrates.max, totalBitrateFor(bytesMax, seconds) - soundBitrate))
}

/** Returns a lower bit rate, after `bitrate` has produced a file of `bytes`, which is too large. */
export function correctedBitrate(bitrate: number, bytes: number, bytesMax: number): number {
  return Math.floor((bitrate * bytesMax * plannedShare ** 2) / bytes)
}

/** Scales a frame down to what the bit rate can fill. Encoders need even lengths. */
export function frameSizeFor({ width, height }: FrameSize, bitrate: number): FrameSize {
  const pixels = Math.min(videoPixelsMax, bitrate / bitratePerPixel)
  const scale = Math.min(1, Math.sqrt(pixels / (width * height)))
  const scaled = (length: number): number => 2 * Math.max(1, Math.round((length * scale) / 2))
  return { width: scaled(width), height: scaled(height) }
}
