/** QR codes in a terminal, and to print. */
import encodeQR from 'qr'

/** Dark on light whatever the colours of the terminal are, as cameras expect it. */
const colours = '\u001b[30;107m'
const plain = '\u001b[0m'
/** Two squares, one above the other, are one character. */
const halves: Readonly<Record<string, string>> = { '00': ' ', '10': '▀', '01': '▄', '11': '█' }

/** Characters in each line. */
export function qrCodeWidth(text: string): number {
  return squaresOf(text).length
}

/** @param text capital letters and digits give the smallest one */
export function qrCodeLines(text: string): string[] {
  const squares = squaresOf(text)
  const lines: string[] = []
  for (let row = 0; row < squares.length; row += 2) {
    const [upper = [], lower = []] = squares.slice(row, row + 2)
    const line = upper.map((isDark, i) => halves[`${Number(isDark)}${Number(lower[i] ?? false)}`])
    lines.push(`${colours}${line.join('')}${plain}`)
  }
  return lines
}

/** A picture for a page, of any size. */
export function qrCodeSvg(text: string): string {
  return encodeQR(text, 'svg', { ecc: 'low', border: 2 })
}

function squaresOf(text: string): boolean[][] {
  return encodeQR(text, 'raw', { ecc: 'low', border: 2 })
}
