/** Texts without all else, as a search gets them. */

/** What a search needs of a message. */
export interface BareText {
  /** Of its message. */
  readonly key: string
  readonly place: number
  readonly text: string
  /** When it disappears, by the nodes' clocks; absent: it stays. */
  readonly endsAtMs?: number
}

/** Some texts of a conversation that follow each other. */
export interface TextPage {
  /** The newest first. There may be none, although older ones follow. */
  readonly texts: readonly BareText[]
  /** Pass it as `before` to get the next page. 0: this is the last one. */
  readonly from: number
}

/** Which page `texts` gives: the newest when nothing is said. */
export interface TextsOptions {
  /** `from` of the previous page. */
  readonly before?: number
}
