/**
 * Shows a picture full-screen with the image protocol of iTerm2 or Kitty. The terminal is identified only when the user
 * wants to see a picture, with queries that every terminal either answers or ignores. The chat is redrawn afterwards.
 */
import { base64 } from '@scure/base'
import { ClientError, mediaTypeOf, parsePictureDimensions } from '../../library/helpers.js'
import type { ChatTtyStreams } from './tty.js'

const esc = '\u001b'
/**
 * Two queries: XTVERSION asks for the terminal's name. Every terminal answers DA1, and answers in order, so that reply
 * marks the end.
 */
const identifyQueries = `${esc}[>0q${esc}[c`
const deviceAttributesReply = new RegExp(`${esc}\\[\\?[\\d;]*c`)
const replyTimeoutMs = 2_000

type Protocol = 'iterm2' | 'kitty'

/**
 * The protocol for each terminal. For those that support both, iTerm2's is preferred, because it accepts more image
 * formats.
 */
const protocols: readonly (readonly [terminal: RegExp, protocol: Protocol])[] = [
  [/>\|(?:iTerm2|WezTerm|Konsole|mintty)/i, 'iterm2'],
  [/>\|(?:kitty|ghostty)/i, 'kitty'],
]

/** The maximum payload of one escape sequence in Kitty's protocol. */
const kittyChunk = 4_096

type TerminalStreams = Pick<ChatTtyStreams, 'input' | 'output'>

/**
 * Shows a picture, and resolves when a key is pressed or `gone` aborts.
 * @throws ClientError `refused` if this terminal cannot show it
 */
export async function showPictureUntilKeypress(
  { input, output }: TerminalStreams,
  content: Uint8Array,
  gone?: AbortSignal,
): Promise<void> {
  const answer = readInputUntil(input, (all) => deviceAttributesReply.test(all), {
    timeoutMs: replyTimeoutMs,
  })
  output.write(identifyQueries)
  const reply = await answer
  if (gone?.aborted) return
  const protocol = protocols.find(([terminal]) => terminal.test(reply))?.[1]
  if (protocol === undefined) {
    throw new ClientError('refused', 'This terminal cannot show pictures. Save it with /save.')
  }
  if (protocol === 'kitty' && mediaTypeOf(content) !== 'image/png') {
    throw new ClientError(
      'refused',
      'This terminal can only show PNG pictures. Save it with /save.',
    )
  }
  const size = { columns: output.columns || 80, rows: Math.max(1, (output.rows || 24) - 2) }
  const key = readInputUntil(input, (all) => all !== '', { signal: gone })
  output.write(`${esc}[2J${esc}[H${encoders[protocol](content, size)}`)
  output.write(`${esc}[${size.rows + 2};1HPress any key to go back.`)
  await key
  // Kitty does not remove pictures when the text is cleared, so delete it explicitly.
  if (protocol === 'kitty') output.write(`${esc}_Ga=d,q=2${esc}\\`)
}

interface TerminalSize {
  readonly columns: number
  readonly rows: number
}

const encoders: Readonly<Record<Protocol, (content: Uint8Array, size: TerminalSize) => string>> = {
  iterm2(content, { columns, rows }) {
    const parameters = `inline=1;size=${content.length};width=${columns};height=${rows};preserveAspectRatio=1`
    return `${esc}]1337;File=${parameters}:${base64.encode(content)}\u0007`
  },
  kitty(content, size) {
    const data = base64.encode(content)
    const chunks = Array.from({ length: Math.ceil(data.length / kittyChunk) }, (_, i) =>
      data.slice(i * kittyChunk, (i + 1) * kittyChunk),
    )
    return chunks
      .map((chunk, i) => {
        const isLast = i === chunks.length - 1
        const parameters = i === 0 ? `a=T,f=100,q=2,${kittySizeParameter(content, size)},` : ''
        return `${esc}_G${parameters}m=${isLast ? 0 : 1};${chunk}${esc}\\`
      })
      .join('')
  },
}

/**
 * Returns Kitty's size parameter for the dimension that limits the picture; the other follows from the aspect ratio. A
 * cell is about twice as high as it is wide.
 */
function kittySizeParameter(png: Uint8Array, { columns, rows }: TerminalSize): string {
  const { width, height } = parsePictureDimensions(png) ?? { width: 1, height: 1 }
  return width * rows * 2 > height * columns ? `c=${columns}` : `r=${rows}`
}

/** Reads terminal input until it is complete, the timeout passes, or the signal aborts. */
function readInputUntil(
  input: TerminalStreams['input'],
  isComplete: (all: string) => boolean,
  { timeoutMs, signal }: { readonly timeoutMs?: number; readonly signal?: AbortSignal | undefined },
): Promise<string> {
  return new Promise((resolve) => {
    let all = ''
    const end = () => {
      clearTimeout(timer)
      input.off('data', onData)
      signal?.removeEventListener('abort', end)
      resolve(all)
    }
    const onData = (chunk: Buffer | string) => {
      all += chunk.toString()
      if (isComplete(all)) end()
    }
    const timer = timeoutMs === undefined ? undefined : setTimeout(end, timeoutMs)
    input.on('data', onData)
    signal?.addEventListener('abort', end)
  })
}
