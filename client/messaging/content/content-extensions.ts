/** The extensions of a content. They must be sent only to devices with the capability 0xF534. */

import type { MessageType } from '../../../proto/codec.js'
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../../../proto/codec.js'
import type { Extension } from '../../../proto/extensions.js'
import { readExtensions, writeExtensions } from '../../../proto/extensions.js'
import {
  contentBytesMax,
  groupDevicesMax,
  ownerKeyBytes,
  signatureBytes,
} from '../../../proto/limits.js'
import * as wire from '../../../proto/wire.js'
import type { MessageLifetime } from './message-lifetime.js'
import { malformedError } from './read-fields.js'

/** The maximum number of ranges that a report lists for one stream. */
export const reportedRangesMax = 8
/** The maximum number of streams in a conversation. It leaves room for as many former devices as current ones. */
export const streamsMax = 2 * groupDevicesMax

/** The position of a content in its stream, which consists of all that one device has written in one conversation. */
export interface StreamPosition {
  readonly number: number
  /** A random value, which reveals a number that a restored device uses again. It is 0 if it is unknown. */
  readonly tag: number
  readonly previousTag: number
  /** The first number that was sent to all devices that are in the conversation now. */
  readonly first: number
}

export interface NumberRange {
  readonly first: number
  readonly last: number
  /** The tag of `last`. */
  readonly tag: number
}

/** The part of a stream that a device has. */
export interface StreamProgress {
  readonly device: Uint8Array
  readonly received: readonly NumberRange[]
  /** The received numbers that must not count as delivered, because they were withheld, refused or empty. */
  readonly unshown: readonly NumberRange[]
}

/** A cumulative receipt, with the last position of its sender's own stream. */
export interface StreamReport {
  readonly head?: StreamPosition | undefined
  readonly streams: readonly StreamProgress[]
  /** In a receipt, the time of the title that its sender shows. */
  readonly titleSetAtMs?: number
  /** In a receipt or a request, the time of the group picture that its sender has, if any. */
  readonly pictureSetAtMs?: number
}

export interface TitleVersion {
  readonly setAtMs: number
  /** Whether the sender only passes on an existing title. */
  readonly isReported: boolean
  /** True if the sender has the title only from its inviter. */
  readonly isUnverified?: true
}

/** An admin's signature of a title, picture or lifetime. */
export interface SettingSignature {
  readonly device: Uint8Array
  readonly signature: Uint8Array
}

export interface ContentExtensions {
  readonly position?: StreamPosition | undefined
  readonly report?: StreamReport | undefined
  readonly titleVersion?: TitleVersion | undefined
  readonly settingSignature?: SettingSignature | undefined
}

const types = {
  position: 1,
  report: 3,
  titleVersion: 5,
  settingSignature: 7,
  unverifiedLifetime: 9,
}

interface WithLifetime {
  readonly lifetime?: MessageLifetime | undefined
}

export function contentExtensionsToWire({
  position,
  report,
  titleVersion,
  settingSignature,
  lifetime,
}: ContentExtensions & WithLifetime): Extension[] {
  const streams = (report?.streams ?? []).map(({ device, received, unshown }) => ({
    device,
    received: [...received],
    unshown: [...unshown],
  }))
  return writeExtensions([
    [types.position, position && encode(wire.StreamPosition, position)],
    [
      types.report,
      report && encode(wire.StreamReport, { ...report, head: report.head ?? null, streams }),
    ],
    [types.titleVersion, titleVersion && encode(wire.TitleVersion, titleVersion)],
    [types.settingSignature, settingSignature && encode(wire.SettingSignature, settingSignature)],
    [types.unverifiedLifetime, lifetime?.isUnverified && new Uint8Array()],
  ])
}

/** @throws RefusedError `malformed` */
export function contentExtensionsFromWire(
  list: wire.Content.$Properties['extensions'],
  lifetime: MessageLifetime | undefined,
): ContentExtensions & { readonly lifetime?: MessageLifetime } {
  const values = readExtensions(list, Object.values(types), 'Content')
  const read = <Message>(type: number, codec: MessageType<Message>): Message | undefined => {
    const value = values.get(type)
    return value && decodeCanonical(codec, value, contentBytesMax, `Extension ${type}`)
  }
  const position = read(types.position, wire.StreamPosition)
  const report = read(types.report, wire.StreamReport)
  const title = read(types.titleVersion, wire.TitleVersion)
  const signed = read(types.settingSignature, wire.SettingSignature)
  return {
    ...(lifetime &&
      values.has(types.unverifiedLifetime) && { lifetime: { ...lifetime, isUnverified: true } }),
    ...(signed && { settingSignature: signatureFromWire(signed) }),
    ...(position && { position: positionFromWire(position) }),
    ...(report && { report: reportFromWire(report) }),
    ...(title && {
      titleVersion: {
        setAtMs: expectTimestampMs(title.setAtMs, 'Title set at'),
        isReported: !!title.isReported,
        ...(title.isUnverified && { isUnverified: true }),
      },
    }),
  }
}

function signatureFromWire({
  device,
  signature,
}: wire.SettingSignature.$Properties): SettingSignature {
  return {
    device: expectLength(device ?? new Uint8Array(), ownerKeyBytes, 'Signer of a setting').slice(),
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Signature').slice(),
  }
}

function positionFromWire({
  number,
  tag,
  previousTag,
  first,
}: wire.StreamPosition.$Properties): StreamPosition {
  if (!number || !first) throw malformedError('Stream position: numbers begin at 1.')
  return { number, tag: tag ?? 0, previousTag: previousTag ?? 0, first }
}

function reportFromWire({
  head,
  streams,
  titleSetAtMs,
  pictureSetAtMs,
}: wire.StreamReport.$Properties): StreamReport {
  if ((streams?.length ?? 0) > streamsMax) throw malformedError('Stream report: too many streams.')
  return {
    ...(titleSetAtMs ? { titleSetAtMs: expectTimestampMs(titleSetAtMs, 'Title set at') } : {}),
    ...(pictureSetAtMs
      ? { pictureSetAtMs: expectTimestampMs(pictureSetAtMs, 'Picture set at') }
      : {}),
    ...(head && { head: positionFromWire(head) }),
    streams: (streams ?? []).map(({ device, received, unshown }) => ({
      device: expectStreamDevice(device),
      received: expectAscendingRanges((received ?? []).map(rangeFromWire), reportedRangesMax),
      unshown: expectAscendingRanges((unshown ?? []).map(rangeFromWire), reportedRangesMax),
    })),
  }
}

export function expectStreamDevice(device: Uint8Array | null | undefined): Uint8Array {
  return expectLength(device ?? new Uint8Array(), ownerKeyBytes, 'Device of a stream').slice()
}

export function rangeFromWire({ first, last, tag }: wire.NumberRange.$Properties): NumberRange {
  return { first: first ?? 0, last: last ?? 0, tag: tag ?? 0 }
}

/** @throws RefusedError `malformed` unless the ranges ascend from 1 without overlapping */
export function expectAscendingRanges<Range extends NumberRange>(
  ranges: Range[],
  countMax: number,
): Range[] {
  const areAscending = ranges.every(
    ({ first, last }, i) => first <= last && first > (ranges[i - 1]?.last ?? 0),
  )
  if (areAscending && ranges.length <= countMax) return ranges
  throw malformedError(`Ranges: not up to ${countMax} in ascending order.`)
}
