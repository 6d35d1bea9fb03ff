/** The terminal streams on which the chat runs. */

/** What a chat needs: keys one by one, and the whole screen. */
export interface Screen {
  readonly input: NodeJS.ReadStream
  readonly output: NodeJS.WriteStream
  /** In bits; 1: no colours. */
  readonly colourDepth: number
}
