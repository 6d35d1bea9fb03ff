/** Measures, reduces and trims videos with mediabunny. It reads a file in pieces, so the file may exceed the memory. */
import {
  type AudioCodec,
  BlobSource,
  BufferTarget,
  Conversion,
  type ConversionAudioOptions,
  type ConversionOptions,
  EncodedPacketSink,
  getEncodableVideoCodecs,
  getFirstEncodableAudioCodec,
  Input,
  type InputAudioTrack,
  type InputVideoTrack,
  MATROSKA,
  MP4,
  Mp4OutputFormat,
  Output,
  QTFF,
  Quality,
  type VideoCodec,
  WEBM,
  WebMOutputFormat,
} from 'mediabunny'
import { largeFilePixelsMax, videoBitrates, videoFrameRateMax } from '../limits.js'
import type { ProgressListener } from './run-worker.js'
import {
  correctedBitrate,
  type FrameSize,
  frameSizeFor,
  pictureBitrateFor,
  secondsThatFit,
  totalBitrateFor,
} from './video-budget.js'

/** A part of a video, in seconds. */
export interface TimeRange {
  readonly start: number
  readonly end: number
}

/** `encode` reduces a part of the video. `copy` only cuts it out, which needs no codec. */
export type ConversionMethod = 'encode' | 'copy'

export interface VideoJob {
  readonly file: Blob
  readonly bytesMax: number
  /** Without this, the video is only measured. */
  readonly conversion?: { readonly method: ConversionMethod; readonly range: TimeRange }
}

export interface VideoInfo {
  readonly seconds: number
  readonly canEncode: boolean
  /** The estimated length of the longest part that fits. */
  readonly secondsMax: Readonly<Record<ConversionMethod, number>>
}

interface Source {
  readonly input: Input
  readonly video: InputVideoTrack
  readonly audio: InputAudioTrack | null
  /** The dimensions after rotation. */
  readonly size: FrameSize
  /** The timestamp at which the video begins. */
  readonly origin: number
}

interface SoundPlan {
  readonly bitrate: number
  readonly codec: AudioCodec | null
  readonly options: ConversionAudioOptions
}

/** The codecs to try. H.264 comes first, because every phone plays it. */
const videoCodecs: VideoCodec[] = ['avc', 'vp9']
const attemptsMax = 3
/** The number of packets from which a track's rates are estimated. */
const sampledPackets = 500

/**
 * Returns the measurements, or the converted video. That may still exceed `bytesMax`, and has the names of its tracks.
 * @throws Error if the file is no readable video, or if its pictures or its sound would be lost
 */
export async function runVideoJob(
  { file, bytesMax, conversion }: VideoJob,
  onProgress: ProgressListener,
): Promise<VideoInfo | Blob> {
  const source = await openSource(file)
  if (conversion === undefined) return measure(source, file.size, bytesMax)
  const { method, range } = conversion
  const trim = { start: source.origin + range.start, end: source.origin + range.end }
  if (method === 'copy') return copy(source, trim, onProgress)
  let failure: unknown = new Error('This browser cannot encode the video.')
  for (const codec of await usableCodecs(source)) {
    try {
      return await encode(source, codec, trim, bytesMax, onProgress)
    } catch (error) {
      // Browsers announce encoders that then fail.
      failure = error
    }
  }
  throw failure
}

async function openSource(file: Blob): Promise<Source> {
  const input = new Input({ source: new BlobSource(file), formats: [MP4, QTFF, WEBM, MATROSKA] })
  const video = await input.getPrimaryVideoTrack()
  if (video === null) throw new Error('This file has no video track.')
  const size = { width: await video.getDisplayWidth(), height: await video.getDisplayHeight() }
  const origin = Math.max(0, await input.getFirstTimestamp())
  return { input, video, audio: await input.getPrimaryAudioTrack(), size, origin }
}

async function measure(source: Source, bytes: number, bytesMax: number): Promise<VideoInfo> {
  const seconds = (await source.input.computeDuration()) - source.origin
  if (!(seconds > 0)) throw new Error('This video is empty.')
  const sound = await planSound(source, 0)
  return {
    seconds,
    canEncode: (await usableCodecs(source)).length > 0,
    secondsMax: {
      encode: secondsThatFit(bytesMax, videoBitrates.min + sound.bitrate),
      copy: secondsThatFit(bytesMax, (8 * bytes) / seconds),
    },
  }
}

async function usableCodecs({ video, size }: Source): Promise<VideoCodec[]> {
  if (size.width * size.height > largeFilePixelsMax || !(await video.canDecode())) return []
  // mediabunny decodes transparency in workers from `blob:` URLs, which the security policy forbids.
  if ((await new EncodedPacketSink(video).getFirstPacket())?.sideData.alpha) return []
  const quality = new Quality({ bitrate: videoBitrates.max })
  return getEncodableVideoCodecs(videoCodecs, { ...frameSizeFor(size, videoBitrates.max), quality })
}

/**
 * Decides whether the sound is copied or encoded. AAC is copied if it is small enough, because every phone plays it and
 * few browsers encode it. Sound that this browser cannot convert is copied at any size.
 */
async function planSound({ audio }: Source, copiedBitrateMax: number): Promise<SoundPlan> {
  if (audio === null) return { bitrate: 0, codec: null, options: {} }
  const { averageBitrate } = await audio.computePacketStats(sampledPackets)
  const copied = { bitrate: averageBitrate, codec: await audio.getCodec(), options: {} }
  const isSmall = averageBitrate <= Math.max(copiedBitrateMax, videoBitrates.sound)
  if ((copied.codec === 'aac' && isSmall) || isWebKitOnLinux() || !(await audio.canDecode()))
    return copied
  const options = {
    numberOfChannels: Math.min(2, await audio.getNumberOfChannels()),
    sampleRate: 48_000,
    quality: new Quality({ bitrate: videoBitrates.sound }),
  }
  const codec = await getFirstEncodableAudioCodec(['aac', 'opus'], options)
  return codec ? { bitrate: videoBitrates.sound, codec, options: { ...options, codec } } : copied
}

/** WebKitGTK announces audio codecs, but its whole page crashes when sound is converted with them. */
function isWebKitOnLinux(): boolean {
  return /Linux.*AppleWebKit(?!.*Chrom)/.test(navigator.userAgent)
}

async function encode(
  source: Source,
  codec: VideoCodec,
  trim: TimeRange,
  bytesMax: number,
  onProgress: ProgressListener,
): Promise<Blob> {
  const seconds = trim.end - trim.start
  const sound = await planSound(source, totalBitrateFor(bytesMax, seconds) / 4)
  const { averagePacketRate } = await source.video.computePacketStats(sampledPackets)
  let bitrate = pictureBitrateFor(bytesMax, seconds, sound.bitrate)
  for (let attempt = 1; ; attempt++) {
    const video = {
      ...frameSizeFor(source.size, bitrate),
      fit: 'fill',
      codec,
      quality: new Quality({ bitrate }),
      ...(averagePacketRate > videoFrameRateMax + 1 && { frameRate: videoFrameRateMax }),
    } as const
    const options = { trim, video, audio: sound.options }
    const result = await convert(source, [codec, sound.codec], options, onProgress)
    if (result.size <= bytesMax || attempt === attemptsMax) return result
    bitrate = correctedBitrate(bitrate, result.size, bytesMax)
  }
}

/** Copies a part from its first key frame on, because the frames before that cannot be decoded on their own. */
async function copy(source: Source, range: TimeRange, onProgress: ProgressListener): Promise<Blob> {
  const packets = new EncodedPacketSink(source.video)
  const verified = { verifyKeyPackets: true }
  let first =
    (await packets.getKeyPacket(range.start, verified)) ??
    (await packets.getFirstKeyPacket(verified))
  if (first && first.timestamp + first.duration <= range.start)
    first = await packets.getNextKeyPacket(first, verified)
  if (first === null || first.timestamp >= range.end) throw new Error('This part has no key frame.')
  const trim = { start: Math.max(range.start, first.timestamp), end: range.end }
  const codecs = [await source.video.getCodec(), await source.audio?.getCodec()]
  return convert(source, codecs, { trim }, onProgress)
}

async function convert(
  { input, audio }: Source,
  codecs: readonly (VideoCodec | AudioCodec | null | undefined)[],
  options: Pick<ConversionOptions, 'trim' | 'video' | 'audio'>,
  onProgress: ProgressListener,
): Promise<Blob> {
  // Browsers play these two codecs only from WebM.
  const isWebm = codecs.includes('vp8') || codecs.includes('vorbis')
  const format = isWebm ? new WebMOutputFormat() : new Mp4OutputFormat({ fastStart: 'in-memory' })
  const target = new BufferTarget()
  const conversion = await Conversion.init({
    ...options,
    input,
    output: new Output({ format, target }),
    tracks: 'primary',
    tags: { creationTime: null },
    // By default, the file would keep frames and sound that the user has cut off, and only hide them.
    copy: { mode: options.video ? 'preferred' : 'forced', boundaryPolicy: 'shrink' },
    showWarnings: false,
  })
  if (conversion.utilizedTracks.length < (audio === null ? 1 : 2))
    throw new Error('The pictures or the sound would be lost.')
  conversion.onProgress = onProgress
  await conversion.execute()
  if (target.buffer === null) throw new Error('The conversion has written nothing.')
  return new Blob([target.buffer], { type: format.mimeType })
}
