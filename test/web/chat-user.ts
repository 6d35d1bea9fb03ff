/**
 * Drives the chat page like a user, by the labels of its buttons and fields. Where a pattern has two labels, the second
 * is that of version `2cf1d87`.
 */
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core'

const tabsMax = 60
const scrollsMax = 5_000

export class ChatUser {
  readonly context: BrowserContext
  readonly page: Page
  /** Unhandled errors of the page, and files that it failed to load. */
  readonly faults: string[] = []

  private constructor(context: BrowserContext, page: Page) {
    this.context = context
    this.page = page
  }

  /** Opens the page in a new browser profile, or in a new tab if `where` is an existing context. */
  static async open(where: Browser | BrowserContext, url: string): Promise<ChatUser> {
    const context = 'newContext' in where ? await where.newContext() : where
    const page = await context.newPage()
    const user = new ChatUser(context, page)
    page.setDefaultTimeout(120_000)
    // Turn animations off, because they would render frames for as long as a test waits.
    await page.emulateMedia({ reducedMotion: 'reduce' })
    page.on('pageerror', (error) => user.faults.push(String(error.stack ?? error.message)))
    page.on('console', (message) => {
      if (message.type() === 'error') user.faults.push(message.text())
    })
    await page.goto(url)
    return user
  }

  async register(name: string): Promise<void> {
    await this.page.getByLabel('Name', { exact: true }).fill(name)
    await this.page.getByText(new RegExp(`^${name} is (available|free)\\.$`)).waitFor()
    await this.button(/^(Claim|Take) this name$/)
    await this.isHere(name)
  }

  /** Waits until `name` is the active name in this browser. */
  async isHere(name: string): Promise<void> {
    await this.page.getByRole('heading', { name, exact: true, level: 1 }).waitFor()
  }

  async button(name: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name, exact: true }).click()
  }

  /** Opens the settings at one of their tabs. */
  async settings(tab: string): Promise<void> {
    await this.button('Settings')
    await this.tab(tab)
  }

  async tab(name: string): Promise<void> {
    await this.page.getByRole('tab', { name, exact: true }).click()
  }

  /** Opens one of the first screen's ways to get a name back without another device. */
  async regainName(way: 'Enter your 24 words' | 'Restore a backup'): Promise<void> {
    await this.button('Already have a name?')
    await this.page.getByText(way, { exact: true }).click()
  }

  async fill(label: string | RegExp, text: string): Promise<void> {
    await this.page.getByLabel(label, { exact: true }).fill(text)
  }

  async see(text: string | RegExp): Promise<void> {
    await this.page.getByText(text).first().waitFor()
  }

  /** Opens a chat from the list. */
  async open(title: string): Promise<void> {
    await this.page.getByRole('link', { name: new RegExp(`^${title}`) }).click()
    await this.page.getByRole('heading', { name: title, level: 2, exact: true }).waitFor()
    await this.hasLoadedMessages()
  }

  /** Waits until the open chat has loaded its messages, which appear later than its heading. */
  private async hasLoadedMessages(): Promise<void> {
    await this.page.locator('.log[aria-busy=true]').waitFor({ state: 'detached' })
  }

  /**
   * Starts a chat with `name`.
   * @param typed The input for the search field: the name, or a link to it.
   */
  async talkTo(name: string, typed = name): Promise<void> {
    await this.button('New chat')
    await this.fill(/^Name (or link|of the person)$/, typed)
    await this.button(/^(Start chat|Write)$/)
    await this.page.getByRole('heading', { name, level: 2, exact: true }).waitFor()
  }

  async write(text: string): Promise<void> {
    await this.page.getByRole('textbox', { name: /^Message to/ }).fill(text)
    await this.button('Send')
    await this.hears(text)
  }

  /** Types and sends messages with the keyboard alone, as fast as possible. */
  async type(...texts: readonly string[]): Promise<void> {
    await this.page.getByRole('textbox', { name: /^Message to/ }).focus()
    for (const text of texts) {
      await this.page.keyboard.type(text)
      await this.page.keyboard.press('Enter')
    }
  }

  /** Waits until the last message is stored durably. */
  async isSaved(): Promise<void> {
    await this.page.getByText('Saving …').last().waitFor({ state: 'detached' })
  }

  /** Returns the unsent input of the message field. */
  typed(): Promise<string> {
    return this.page.getByRole('textbox', { name: /^Message to/ }).inputValue()
  }

  /** Waits until the message field contains exactly `text`. */
  async hasTyped(text: string): Promise<void> {
    const isThere = (typed: string) => document.querySelector('textarea')?.value === typed
    await this.page.waitForFunction(isThere, text)
  }

  /** Waits until the open chat is scrolled to its end. */
  async seesEnd(): Promise<void> {
    await this.page.waitForFunction(() => {
      const log = document.querySelector('.log')
      return log !== null && log.scrollHeight - log.scrollTop - log.clientHeight < 2
    })
  }

  /**
   * Scrolls up until `wanted` is visible. It keeps trying because the page jumps back to the end whenever content there
   * grows.
   */
  async scrollsUpTo(wanted: Locator): Promise<void> {
    for (let times = 0; times < scrollsMax && !(await wanted.isVisible()); times += 1) {
      await this.page.locator('.log').evaluate(async (log) => {
        log.scrollTo({ top: 0 })
        await new Promise((drawn) => requestAnimationFrame(drawn))
      })
    }
    await wanted.waitFor()
  }

  /** Waits until the open chat shows a message with `text`. */
  async hears(text: string): Promise<void> {
    await this.page.locator('.message .text').getByText(text, { exact: true }).first().waitFor()
  }

  /** Presses Tab until the element labelled `name` has the focus. */
  async tabTo(name: string): Promise<void> {
    const focused = () =>
      this.page.evaluate(() => {
        const { activeElement: one } = document
        return one?.getAttribute('aria-label') ?? one?.textContent
      })
    for (let presses = 0; (await focused()) !== name; presses++) {
      if (presses === tabsMax) throw new Error(`The keyboard does not reach '${name}'.`)
      await this.page.keyboard.press('Tab')
    }
  }

  /** Returns the texts of the open chat, oldest first, once the page has loaded them. */
  async texts(): Promise<string[]> {
    await this.hasLoadedMessages()
    return this.page.locator('.message .text').allTextContents()
  }

  /** Returns the safety number that the page shows for a contact. */
  async safetyNumberWith(name: string): Promise<string> {
    await this.page.getByRole('button', { name, exact: true }).click()
    const digits = this.page.locator('.digits')
    await digits.waitFor()
    const text = await digits.textContent()
    await this.button('Close')
    return (text ?? '').replace(/\s+/g, ' ').trim()
  }
}
