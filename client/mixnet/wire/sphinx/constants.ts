/** Sizes and constant strings of the Sphinx format that Nym uses. docs/protocol/nym.md, "Parts and sizes". */

export const headerBytes = 348
export const alphaBytes = 32
export const macBytes = 16
export const routingBytes = 300
export const hopBlockBytes = 60
export const finalBlockBytes = 52
/** The length of the keystream, which covers the routing information and one hop block of padding after it. */
export const keystreamBytes = routingBytes + hopBlockBytes
export const hopsMax = routingBytes / hopBlockBytes
export const nodeAddressBytes = 32
export const destinationBytes = 32
export const identifierBytes = 16
export const payloadKeyBytes = 192
export const payloadSeedBytes = 16
export const replayTagBytes = 32
/** The payload padding: sixteen zero bytes before the message, and at least one marker byte after it. */
export const payloadOverheadBytes = 17
export const payloadZeroPrefixBytes = 16
/** The smallest payload. LIONESS splits off 32 bytes, and the remainder must not be empty. */
export const payloadBytesMin = 33

/**
 * The sizes of whole packets between nodes. A packet has no field for its class, so an ack is recognized by its length.
 * See docs/protocol/nym.md, "Parts and sizes".
 */
export const packetBytes = {
  ack: 386,
  regular: 2413,
  extended8: 8557,
  extended16: 16749,
  extended32: 33133,
} as const

export const packetSizes: ReadonlySet<number> = new Set(Object.values(packetBytes))

export const expandedSecretInfo = Buffer.from(
  'Dwste mou enan moxlo arketa makru kai ena upomoxlio gia na ton topothetisw kai tha kinisw thn gh.',
  'ascii',
)
export const expandedSecretBytes = 288
export const payloadKeyInfo = Buffer.from('sphinx-payload-key-V01-CS01-HKDF:SHA256-INFO', 'ascii')
export const payloadKeySalt = Buffer.from('sphinx-payload-key-V01-CS01-HKDF:SHA256-SALT', 'ascii')
