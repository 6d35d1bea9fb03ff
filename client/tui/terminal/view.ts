/** What the chat shows, and what it can ask for: all that its screen knows of messages. */

/** One text or note of a conversation; a later state of it is another object. */
export interface ChatItem {
  readonly key: string
  /** note: something that happened in the conversation; notice: something that only this screen says. */
  readonly kind: 'text' | 'note' | 'notice'
  readonly isOwn: boolean
  /** Who said it; empty for a notice. */
  readonly sender: string
  /** As others wrote it: the screen takes out what would move the cursor. */
  readonly text: string
  /** Milliseconds since 1970. */
  readonly atMs: number
  /** What became of it, in words: `stored`. */
  readonly state?: string
  /** What can be done with it, for who has chosen it: `/edit  /delete`. */
  readonly actions?: string
  /** The reader should look at it: it failed, or may be from somebody else. */
  readonly isAlarming: boolean
}

export interface ChatView {
  /** With whom: `bob`, or the title of a group and who is in it. */
  readonly title: string
  /** How we are connected, in a few words. */
  readonly status: string
  /** Oldest first. */
  readonly items: readonly ChatItem[]
  /** Whether there is more before the first item. */
  readonly hasOlder: boolean
}

/** What a submission is about. */
export interface About {
  /** Key of the item that the user has chosen. */
  readonly chosen?: string | undefined
  /** Key of the text of which this is the new wording. */
  readonly edited?: string | undefined
}

/** What a submission asks of the screen. */
export type Wish =
  | 'stay'
  | 'quit'
  /** Marks an item. */
  | { readonly choose: string }
  /** Puts a text into the editor, to be changed. */
  | { readonly edit: string; readonly text: string }
  /** Shows a picture until a key is pressed, or until `gone` reports that its message was deleted or has expired. */
  | { readonly picture: Uint8Array; readonly gone?: AbortSignal }

/** A conversation as its screen sees it. */
export interface ChatPort {
  view(): ChatView
  /** @returns how to stop */
  onChange(listener: () => void): () => void
  /**
   * Takes what was typed: a text, or a command if it begins with `/`.
   * @throws whatever stopped it: then it stays in the editor
   */
  submit(text: string, about?: About): Promise<Wish>
  /** Loads what was said before. */
  older(): Promise<void>
}
