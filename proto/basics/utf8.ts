/**
 * UTF-8 encoding and decoding. Every runtime has these classes, but `proto` is compiled with the ECMAScript types only.
 */
interface TextCodecGlobals {
  readonly TextEncoder: new () => { encode(text: string): Uint8Array }
  readonly TextDecoder: new (
    label: string,
    options: { readonly fatal: boolean; readonly ignoreBOM: boolean },
  ) => { decode(bytes: Uint8Array): string }
}

const { TextEncoder, TextDecoder } = globalThis as unknown as TextCodecGlobals
const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

export function encodeText(text: string): Uint8Array {
  return encoder.encode(text)
}

/**
 * Decodes UTF-8.
 * @throws TypeError for invalid UTF-8.
 */
export function decodeText(bytes: Uint8Array): string {
  return decoder.decode(bytes)
}
