/**
 * A simulated user who uses the chat page in a separate browser. It does the same as `simulated-user.ts`, but relies
 * only on what is on the screen.
 */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { type BrowserContext, chromium, type Locator, type Page } from 'playwright-core'
import { chromiumLaunchOptions } from '../bench/chromium.js'
import type { PlannedGroup, PlannedMessage } from './plan.js'
import type { LibraryUserOptions } from './simulated-user.js'
import type { UserReport } from './verdict.js'

/** A message as the page displays it. */
interface DisplayedMessage {
  /** The DOM id of the message's row. */
  readonly id: string
  readonly isOwn: boolean
  readonly text: string
  /** The delivery state, for the user's own messages. */
  readonly state: string
}

/** The timeout for page actions. It is long, because a machine that runs many users may be slow. */
const pageTimeoutMs = 240_000
/** The pause between a user's steps. With nothing to send, the user opens one chat after the other. */
const stepIntervalMs = 500
/**
 * How long the user stays in a chat with undelivered messages. The page polls delivery status only for the open chat.
 */
const stayMsMax = 5_000
/** The most messages that the user may have sent but not yet seen delivered. */
const inFlightMax = 3
/** After the first message, and then after one in this many, the user immediately closes the tab and opens another. */
const messagesPerTab = 10

export class BrowserUser {
  readonly name: string
  readonly warnings: string[] = []
  readonly #context: BrowserContext
  #page: Page
  /** The messages that remain to be sent. */
  readonly #texts: PlannedMessage[]
  readonly #shown = new Map<string, DisplayedMessage>()
  /** The other members of each group, by its title. */
  readonly #groups = new Map<string, readonly string[]>()
  /** The tail of the queue of page actions, which run one at a time. */
  #work: Promise<unknown> = Promise.resolve()
  #openedChats = 0
  #sentCount = 0
  #isSending = false
  #isClosing = false

  /**
   * Starts a browser and registers the user's name.
   * @param page The URL of the chat page.
   */
  static async open(
    { user, folder }: Pick<LibraryUserOptions, 'user' | 'folder'>,
    page: string,
  ): Promise<BrowserUser> {
    const profile = join(folder, 'browser')
    const context = await chromium.launchPersistentContext(profile, chromiumLaunchOptions())
    context.setDefaultTimeout(pageTimeoutMs)
    const [tab = await context.newPage()] = context.pages()
    const browserUser = new BrowserUser(user.name, user.texts, context, tab)
    try {
      await tab.goto(page)
      await tab.getByLabel('Name', { exact: true }).fill(user.name)
      await tab.getByText(`${user.name} is available.`).waitFor()
      await tab.keyboard.press('Enter')
      await tab.getByRole('heading', { name: user.name, exact: true, level: 1 }).waitFor()
      await tab.getByText('Online', { exact: true }).waitFor()
    } catch (error) {
      await context.close()
      throw error
    }
    void browserUser.#sendAndReadUntilClosed()
    return browserUser
  }

  private constructor(
    name: string,
    texts: readonly PlannedMessage[],
    context: BrowserContext,
    tab: Page,
  ) {
    this.name = name
    this.#texts = [...texts]
    this.#context = context
    this.#page = this.#watchForErrors(tab)
    context.once('close', () => {
      if (!this.#isClosing) this.warnings.push(`${name}: the browser has ended.`)
      this.#isClosing = true
    })
  }

  #watchForErrors(tab: Page): Page {
    tab.on('pageerror', ({ message }) => this.warnings.push(`${this.name}: the page: ${message}`))
    return tab
  }

  /** Always true, because the name already has home nodes when the page shows it. */
  get isLive(): boolean {
    return true
  }

  get sent(): number {
    return this.#countOwnMessages(() => true)
  }

  get received(): number {
    return [...this.#shown.values()].filter(({ isOwn }) => !isOwn).length
  }

  get delivered(): number {
    return this.#countOwnMessages(({ state }) => state === 'delivered')
  }

  /**
   * Counts the user's own messages that match. It counts distinct texts, because a message gets a new row once it is
   * saved.
   */
  #countOwnMessages(matches: (shown: DisplayedMessage) => boolean): number {
    const own = [...this.#shown.values()].filter((one) => one.isOwn && matches(one))
    return new Set(own.map(({ text }) => text)).size
  }

  /** Queues a page action, since only one at a time can use the screen. */
  #enqueuePageAction<Result>(work: () => Promise<Result>): Promise<Result> {
    const done = this.#work.then(work)
    this.#work = done.catch(() => {})
    return done
  }

  async #sendAndReadUntilClosed(): Promise<void> {
    while (!this.#isClosing) {
      await this.#enqueuePageAction(() => this.#sendOrOpenNextChat()).catch((error: unknown) => {
        if (!this.#isClosing) this.warnings.push(`${this.name}: ${String(error)}`)
      })
      await pause(stepIntervalMs)
    }
  }

  async #sendOrOpenNextChat(): Promise<void> {
    const [next] = this.#texts
    const isFree = this.sent - this.delivered < inFlightMax
    if (this.#isSending && next !== undefined && isFree) {
      await this.#send(next)
      this.#texts.shift()
    } else {
      const rows = await this.#chatListRows().count()
      if (rows === 0) return
      await this.#openAcceptAndReadChat(this.#chatListRows().nth(this.#openedChats++ % rows))
      await this.#waitForDelivery()
    }
  }

  /** Waits until the messages in the open chat are delivered, or for `stayMsMax`, and then reads the chat. */
  async #waitForDelivery(): Promise<void> {
    const undelivered = this.#page
      .locator('.message.out .state:is(.sent, .queued, .stored)')
      .first()
    await undelivered.waitFor({ state: 'detached', timeout: stayMsMax }).catch(() => {})
    await this.#recordVisibleMessages()
  }

  async #send({ to, kind, text }: PlannedMessage): Promise<void> {
    const row = this.#chatRowByTitle(to)
    if ((await row.count()) > 0) await this.#openAcceptAndReadChat(row)
    else if (kind === 'group') throw new Error(`There is no chat ${to}.`)
    else await this.#page.evaluate((name) => location.assign(`#/${name}`), to)
    const field = this.#page.getByRole('textbox', { name: `Message to ${to}`, exact: true })
    await field.fill(text)
    await field.press('Enter')
    if (this.#sentCount++ % messagesPerTab === 0) await this.#replaceTabWithNewOne()
    // The prefix, such as `17 by user-3:`, is unique to this message.
    const [begin = text] = text.split(':')
    const sentMessage = this.#page.locator('.message.out .text').filter({ hasText: `${begin}:` })
    await sentMessage.first().waitFor()
    await this.#recordVisibleMessages()
  }

  /** Replaces the tab with a new one, which then has to send what was written in the old one. */
  async #replaceTabWithNewOne(): Promise<void> {
    const chat = this.#page.url()
    // Open the new tab first, because a browser without any tab may exit.
    const next = this.#watchForErrors(await this.#context.newPage())
    await this.#page.close()
    this.#page = next
    await next.goto(chat)
  }

  #chatListRows(): Locator {
    return this.#page.locator('nav.list a.row')
  }

  #chatRowByTitle(title: string): Locator {
    const exact = this.#page.getByText(title, { exact: true })
    return this.#chatListRows().filter({ has: exact }).first()
  }

  /** Opens a chat, accepts it if it is a request from a stranger, and reads it. */
  async #openAcceptAndReadChat(row: Locator): Promise<void> {
    const title = (await row.locator('.title').textContent()) ?? ''
    // Find the row again by its title, because the list may have been reordered.
    await this.#chatRowByTitle(title).click()
    const head = this.#page.locator('main.conversation > header')
    await head.getByRole('heading', { name: title, exact: true }).waitFor()
    const accept = this.#page.getByRole('button', { name: 'Accept', exact: true })
    if (await accept.isVisible()) await accept.click()
    const members = head.locator('button.who > span').last()
    if (title.startsWith('group-')) {
      this.#groups.set(title, ((await members.textContent()) ?? '').split(', '))
    }
    await this.#page.locator('.log li, .log .note').last().waitFor()
    await this.#recordVisibleMessages()
  }

  async #recordVisibleMessages(): Promise<void> {
    const rows = await this.#page.locator('.log li.message').evaluateAll((all) =>
      all.map((one) => ({
        id: one.id,
        isOwn: one.classList.contains('out'),
        text: one.querySelector('.text')?.textContent ?? '',
        state: one.querySelector('.state')?.classList.item(1) ?? '',
      })),
    )
    for (const row of rows) this.#shown.set(row.id, row)
  }

  makeGroup({ title, members }: PlannedGroup): Promise<void> {
    return this.#enqueuePageAction(async () => {
      await this.#page.getByRole('button', { name: 'New chat', exact: true }).click()
      await this.#page.getByRole('button', { name: 'New group', exact: true }).click()
      await this.#page.getByLabel('Group name', { exact: true }).fill(title)
      const others = members.filter((member) => member !== this.name)
      await this.#page.getByLabel('Names, separated by spaces').fill(others.join(' '))
      await this.#page.getByRole('button', { name: 'Create group', exact: true }).click()
      await this.#page.getByRole('heading', { name: title, exact: true, level: 2 }).waitFor()
    })
  }

  seesAllGroupMembers({ title, members }: PlannedGroup): boolean {
    return this.#groups.get(title)?.length === members.length - 1
  }

  seesGroupMember({ title }: PlannedGroup, name: string): boolean {
    return this.#groups.get(title)?.includes(name) ?? false
  }

  /** Not supported. Only the first user removes a member, from the first group, and that user does not use the page. */
  async remove(): Promise<void> {
    throw new Error('A page removes nobody in a soak.')
  }

  startSending(): void {
    this.#isSending = true
  }

  /** Does nothing, because the page fetches by itself. */
  async fetch(): Promise<void> {}

  /** Reports the messages that all of the user's chats show, from their beginning. */
  report(): Promise<UserReport> {
    return this.#enqueuePageAction(async () => {
      this.#shown.clear()
      const earlier = this.#page.getByRole('button', { name: 'Earlier messages' })
      const folded = this.#page.locator('.log li.message .said > button[aria-expanded=false]')
      const chats = await this.#chatListRows().count()
      for (let at = 0; at < chats; at++) {
        await this.#openAcceptAndReadChat(this.#chatListRows().nth(at))
        while (await earlier.isVisible()) {
          const oldest = await this.#page.locator('.log li.message').first().getAttribute('id')
          await earlier.click()
          // Wait until older messages appear, or until the button disappears because there are none.
          const answer = `.log:not(:has(.earlier)), li.message ~ [id="${oldest}"]`
          await this.#page.locator(answer).first().waitFor()
        }
        while ((await folded.count()) > 0) await folded.first().click()
        await this.#recordVisibleMessages()
      }
      const all = [...this.#shown.values()]
      return {
        name: this.name,
        received: all.filter(({ isOwn }) => !isOwn).map(({ text }) => text),
        sent: all.filter(({ isOwn }) => isOwn).map(({ text, state }) => ({ text, state })),
      }
    })
  }

  async close(): Promise<void> {
    this.#isClosing = true
    await this.#work
    await this.#context.close()
  }
}
