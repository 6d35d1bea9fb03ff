/** Renders QR codes for terminals and for printing. */
import encodeQR from 'qr'

/** The ANSI code for black on white. Cameras expect dark on light, whatever the terminal's colours are. */
const colours = '\u001b[30;107m'
const resetColours = '\u001b[0m'
/** The block character for each pair of vertically adjacent squares, keyed by upper and lower square. */
const halfBlocks: Readonly<Record<string, string>> = { '00': ' ', '10': '▀', '01': '▄', '11': '█' }

/** Returns the width of the QR code in terminal columns. */
export function qrCodeWidth(text: string): number {
  return encodeQrMatrix(text).length
}

/**
 * Renders a QR code as lines for a terminal.
 * @param text Capital letters and digits give the smallest code.
 */
export function qrCodeLines(text: string): string[] {
  const squares = encodeQrMatrix(text)
  const lines: string[] = []
  for (let row = 0; row < squares.length; row += 2) {
    const [upper = [], lower = []] = squares.slice(row, row + 2)
    const line = upper.map(
      (isDark, i) => halfBlocks[`${Number(isDark)}${Number(lower[i] ?? false)}`],
    )
    lines.push(`${colours}${line.join('')}${resetColours}`)
  }
  return lines
}

/** Renders a QR code as a scalable SVG image. */
export function qrCodeSvg(text: string): string {
  return encodeQR(text, 'svg', { ecc: 'low', border: 2 })
}

function encodeQrMatrix(text: string): boolean[][] {
  return encodeQR(text, 'raw', { ecc: 'low', border: 2 })
}
