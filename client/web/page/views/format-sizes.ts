import { locale } from '../i18n/translations.js'

const kilobyte = 1_024
const megabyte = kilobyte * kilobyte

/** Formats a file size, such as `2.4 MB`. */
export function formatFileSize(bytes: number): string {
  const isLarge = bytes >= megabyte
  const size = bytes / (isLarge ? megabyte : kilobyte)
  return new Intl.NumberFormat(locale.value, {
    style: 'unit',
    unit: isLarge ? 'megabyte' : 'kilobyte',
    maximumFractionDigits: isLarge ? 1 : 0,
  }).format(isLarge ? size : Math.ceil(size))
}

export function formatPercentDone(done: number, all: number): string {
  const share = all === 0 ? 0 : Math.min(1, done / all)
  return new Intl.NumberFormat(locale.value, { style: 'percent' }).format(share)
}

/** Formats a duration as minutes and seconds, such as `1:07`. */
export function playTimeText(ms: number): string {
  const seconds = Math.floor(ms / 1_000)
  return `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`
}
