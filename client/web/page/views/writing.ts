/** What somebody writes in the open conversation: a new text, or other words for one of his own. */
import { type Signal, signal } from '@preact/signals'
import type { Message } from '../../../library/browser.js'
import type { Answered, Draft } from '../account/drafts.js'
import type { OpenChat } from '../account/open-chat.js'
import type { FileFacts, UnsentFile } from '../account/unsent-files.js'
import type { Session } from '../page.js'

export class Writing {
  readonly draft: Draft
  /** How many texts were written since it was opened. */
  readonly written: Signal<number> = signal(0)
  /** That were chosen, and are shown before they leave, one after the other. */
  readonly files: Signal<readonly File[]> = signal([])
  /** Whether a voice message is being spoken; ending: its speaker has let the button go. */
  readonly recording: Signal<'off' | 'on' | 'ending'> = signal('off')
  readonly #session: Session
  readonly #open: OpenChat

  constructor(session: Session, open: OpenChat) {
    this.#session = session
    this.#open = open
    this.draft = session.drafts.of(open.key)
  }

  send(typed: string): void {
    const { unsent, edits } = this.#session
    const { text, answered, edited } = this.draft
    const { key } = this.#open
    const former = edited.peek()
    if (former !== undefined && !former.isLeft) {
      if (typed !== former.text) edits.add(key, former.key, typed)
      this.discardEdit()
      return
    }
    unsent.add(key, typed, answered.peek()?.id)
    text.value = ''
    answered.value = undefined
    this.#wrote()
  }

  /** A text that was made elsewhere. What is typed stays. */
  sendBeside(text: string): void {
    this.#session.unsent.add(this.#open.key, text, undefined)
    this.#wrote()
  }

  /**
   * With what is typed beside it. Resolves when it would outlive the page.
   * @throws DOMException `QuotaExceededError`: there is no room for it, and everything is as it was
   */
  async sendFile(content: Uint8Array, facts: Omit<FileFacts, 'text' | 'replyTo'>): Promise<void> {
    const { unsentFiles } = this.#session
    const { text, answered } = this.draft
    const { key } = this.#open
    const typed = text.peek()
    const replyTo = answered.peek()?.id
    await unsentFiles.add(key, content, {
      ...facts,
      text: typed.trim(),
      ...(replyTo !== undefined && { replyTo }),
    })
    if (text.peek() === typed) text.value = ''
    this.#wroteFile()
  }

  /** A recording that its speaker has heard. */
  sendHeld(file: UnsentFile): void {
    const replyTo = this.draft.answered.peek()?.id
    this.#session.unsentFiles.release({ ...file, ...(replyTo !== undefined && { replyTo }) })
    this.#wroteFile()
  }

  #wroteFile(): void {
    this.draft.answered.value = undefined
    this.#wrote()
  }

  #wrote(): void {
    // At once: it is saved a moment later.
    this.#session.chats.answered(this.#open.key)
    this.written.value += 1
    if (this.#open.hasNewer.value) void this.#open.newest()
  }

  /** A text that could not be sent. @param answered what it answers */
  takeUp(text: string, answered: Answered | undefined): void {
    this.draft.takeUp(text)
    if (answered !== undefined) this.draft.answered.value = answered
  }

  edit({ key, text }: Message): void {
    const { edited, words } = this.draft
    const former = edited.peek()
    // Changes of another text are not lost for a click: they come back first.
    if (former !== undefined && (former.key === key || words.peek() !== former.text)) {
      edited.value = { ...former, isLeft: false }
      return
    }
    const shown = this.#session.edits.of(key)?.text ?? text
    words.value = shown
    edited.value = { key, text: shown, isLeft: false }
  }

  editLast(): void {
    const { key, messages } = this.#open
    // The last one may be on its way into the home.
    if (this.#session.unsent.all.peek().some(({ conversation }) => conversation === key)) return
    const isOwnText = ({ kind, direction }: Message) => kind === 'text' && direction === 'out'
    const last = messages.peek().findLast(isOwnText)
    if (last !== undefined) this.edit(last)
  }

  /** Changes stay, and can be taken up again. */
  leaveEdit(): void {
    const { edited, words } = this.draft
    const former = edited.peek()
    if (former === undefined) return
    if (words.peek() === former.text) this.discardEdit()
    else edited.value = { ...former, isLeft: true }
  }

  discardEdit(): void {
    this.draft.edited.value = undefined
    this.draft.words.value = ''
  }
}
