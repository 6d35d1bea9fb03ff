/** The terminal streams on which the chat runs. */

/** An interactive terminal, with the raw key input and full-screen output that the chat needs. */
export interface ChatTtyStreams {
  readonly input: NodeJS.ReadStream
  readonly output: NodeJS.WriteStream
  /** The colour depth in bits. 1 means no colours. */
  readonly colourDepth: number
}
