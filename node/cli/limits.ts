/** The limits and timeouts of the node's commands. */

// Options and files

/** The minimum length of the access token. Shorter tokens can be guessed. */
export const httpTokenLengthMin = 16

/** The size limit for a PEM file. */
export const pemBytesMax = 1_048_576

/** The size limit for reading an existing invitation file. */
export const invitationFileBytesMax = 65_536

/**
 * The size limit for the configuration file. All settings take only a few kilobytes, so a larger file is the wrong one.
 */
export const configurationBytesMax = 1_048_576

// Requests

/**
 * The maximum number of tries to pick a new gateway. `best` picks at random, and a small network may have only gateways
 * that the node already uses.
 */
export const gatewayPicksMax = 10

/** The timeout for the node's answer. It is shorter than the timeout of a container's health check. */
export const healthTimeoutMs = 10_000
