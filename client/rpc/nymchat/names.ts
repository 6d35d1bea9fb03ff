/** Names at a nymCHAT server: its own rule is wider than ours, and `Bob` is another one than `bob` there. */
import { copiedName, nymchatFrameBytesMax } from '../../library/helpers.js'
import { UsageError } from '../failures.js'

const nymchatName = /^[A-Za-z0-9_-]{1,64}$/

/** What is typed as `@bob` is bob. @throws UsageError */
export function nameAtServer(typed: string): string {
  const name = copiedName(typed)
  if (nymchatName.test(name)) return name
  throw new UsageError('A name at a nymCHAT server can have up to 64 letters, digits, _ and -.')
}

/** The one of these that somebody means, who may not care for capital letters; the typed one when it is none. */
export function nameMeant(typed: string, known: readonly string[]): string {
  if (known.includes(typed)) return typed
  const [only, ...others] = known.filter((one) => one.toLowerCase() === typed.toLowerCase())
  return only !== undefined && others.length === 0 ? only : typed
}

/** Each byte is two letters of what travels. @throws UsageError */
export function expectFittingServer(text: string): void {
  const bytesMax = nymchatFrameBytesMax / 2
  if (Buffer.byteLength(text) <= bytesMax) return
  const [characters, most] = [[...text].length, bytesMax].map((n) => n.toLocaleString('en'))
  throw new UsageError(
    `This text is too long: ${characters} characters, the limit is ${most}. Send it in parts.`,
  )
}
