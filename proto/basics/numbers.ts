/**
 * Configures protobufjs before the generated code uses it:
 * - 64-bit fields are numbers instead of Long objects. `expectSafeInteger` refuses those that have lost precision.
 * - Bytes are plain Uint8Arrays in Node.js too, as in browsers, because a Buffer's `slice` does not copy.
 * - Unknown fields are dropped, so that `decodeCanonical` notices them when it encodes the message again.
 */
import protobuf from 'protobufjs/minimal.js'

// protobufjs supports running without `long` and Buffer, but its types declare both as always present.
const settings = protobuf.util as { Long: unknown; Buffer: unknown }
settings.Long = null
settings.Buffer = null
protobuf.Reader.discardUnknown = true
protobuf.configure()
