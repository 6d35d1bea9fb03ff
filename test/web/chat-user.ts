/** Somebody who uses the chat page, by what is written on its buttons and fields: today's, and where a text gives two, also those of `2cf1d87`. */
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core'

const tabsMax = 60
const scrollsMax = 5_000

export class ChatUser {
  readonly context: BrowserContext
  readonly page: Page
  /** Errors that the page did not handle, and files that it did not get. */
  readonly faults: string[] = []

  private constructor(context: BrowserContext, page: Page) {
    this.context = context
    this.page = page
  }

  /** In a browser profile of its own, or one more tab in that of another. */
  static async open(where: Browser | BrowserContext, url: string): Promise<ChatUser> {
    const context = 'newContext' in where ? await where.newContext() : where
    const page = await context.newPage()
    const user = new ChatUser(context, page)
    page.setDefaultTimeout(120_000)
    // An animation draws frames for as long as a test waits.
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

  /** Waits until a name speaks in this browser. */
  async isHere(name: string): Promise<void> {
    await this.page.getByRole('heading', { name, exact: true, level: 1 }).waitFor()
  }

  async button(name: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name, exact: true }).click()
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
  }

  /** @param typed the name, or a link that somebody has passed on */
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

  /** By the keyboard alone, as fast as it goes. */
  async type(...texts: readonly string[]): Promise<void> {
    await this.page.getByRole('textbox', { name: /^Message to/ }).focus()
    for (const text of texts) {
      await this.page.keyboard.type(text)
      await this.page.keyboard.press('Enter')
    }
  }

  /** Waits until what was written last would outlive the browser. */
  async isSaved(): Promise<void> {
    await this.page.getByText('Saving …').last().waitFor({ state: 'detached' })
  }

  /** What is typed and not sent. */
  typed(): Promise<string> {
    return this.page.getByRole('textbox', { name: /^Message to/ }).inputValue()
  }

  /** Waits until a text stands in the field. */
  async hasTyped(text: string): Promise<void> {
    const isThere = (typed: string) => document.querySelector('textarea')?.value === typed
    await this.page.waitForFunction(isThere, text)
  }

  /** Waits until the end of the open chat is in view. */
  async seesEnd(): Promise<void> {
    await this.page.waitForFunction(() => {
      const log = document.querySelector('.log')
      return log !== null && log.scrollHeight - log.scrollTop - log.clientHeight < 2
    })
  }

  /** Goes on as long as the page goes back to the end, since something there has just grown. */
  async scrollsUpTo(wanted: Locator): Promise<void> {
    for (let times = 0; times < scrollsMax && !(await wanted.isVisible()); times += 1) {
      await this.page.locator('.log').evaluate(async (log) => {
        log.scrollTo({ top: 0 })
        await new Promise((drawn) => requestAnimationFrame(drawn))
      })
    }
    await wanted.waitFor()
  }

  /** Waits until a text stands in the open chat. */
  async hears(text: string): Promise<void> {
    await this.page.locator('.message .text').getByText(text, { exact: true }).first().waitFor()
  }

  /** Goes there by the keyboard, as somebody who has no mouse. */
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

  /** Of the open chat, from the oldest to the newest. */
  texts(): Promise<string[]> {
    return this.page.locator('.message .text').allTextContents()
  }

  /** What one reads aloud to somebody, to be sure of him. */
  async safetyNumberWith(name: string): Promise<string> {
    await this.page.getByRole('button', { name, exact: true }).click()
    const digits = this.page.locator('.digits')
    await digits.waitFor()
    const text = await digits.textContent()
    await this.button('Close')
    return (text ?? '').replace(/\s+/g, ' ').trim()
  }
}
