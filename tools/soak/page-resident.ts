/** One user of a soak who writes on the chat page, in a browser of her own: resident.ts, by what is on the screen. */
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { type BrowserContext, chromium, type Locator, type Page } from 'playwright-core'
import { browserOptions } from '../bench/chromium.js'
import type { PlannedGroup, PlannedText } from './plan.js'
import type { ResidentOptions } from './resident.js'
import type { UserReport } from './verdict.js'

/** A message as the page shows it. */
interface Shown {
  /** Of its row. */
  readonly id: string
  readonly isOwn: boolean
  readonly text: string
  /** Of an own one. */
  readonly state: string
}

/** A machine that is busy with many users may be slow. */
const screenMsMax = 240_000
/** Somebody who has nothing to say looks into one chat after the other. */
const lookEachMs = 500
/** Where texts of hers are on their way, she stays longer: the page asks what became of them in the open chat only. */
const stayMsMax = 5_000
/** So many texts of hers may be on their way. */
const underwayMax = 3
/** After her first text, and then after one in so many, she closes the tab at once and opens another. */
const closesEach = 10

export class PageResident {
  readonly name: string
  readonly warnings: string[] = []
  readonly #context: BrowserContext
  #page: Page
  /** Still to be said. */
  readonly #texts: PlannedText[]
  readonly #shown = new Map<string, Shown>()
  /** Who else is in each group, by its title. */
  readonly #groups = new Map<string, readonly string[]>()
  /** What she was asked to do, one after the other. */
  #work: Promise<unknown> = Promise.resolve()
  #looked = 0
  #said = 0
  #isSending = false
  #isClosing = false

  /** @param page address of the chat page */
  static async open(
    { user, folder }: Pick<ResidentOptions, 'user' | 'folder'>,
    page: string,
  ): Promise<PageResident> {
    const profile = join(folder, 'browser')
    const context = await chromium.launchPersistentContext(profile, browserOptions())
    context.setDefaultTimeout(screenMsMax)
    const [tab = await context.newPage()] = context.pages()
    const resident = new PageResident(user.name, user.texts, context, tab)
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
    void resident.#live()
    return resident
  }

  private constructor(
    name: string,
    texts: readonly PlannedText[],
    context: BrowserContext,
    tab: Page,
  ) {
    this.name = name
    this.#texts = [...texts]
    this.#context = context
    this.#page = this.#followed(tab)
    context.once('close', () => {
      if (!this.#isClosing) this.warnings.push(`${name}: the browser has ended.`)
      this.#isClosing = true
    })
  }

  #followed(tab: Page): Page {
    tab.on('pageerror', ({ message }) => this.warnings.push(`${this.name}: the page: ${message}`))
    return tab
  }

  /** Her name has home nodes when the page shows it. */
  get isLive(): boolean {
    return true
  }

  get sent(): number {
    return this.#ownTexts(() => true)
  }

  get received(): number {
    return [...this.#shown.values()].filter(({ isOwn }) => !isOwn).length
  }

  get delivered(): number {
    return this.#ownTexts(({ state }) => state === 'delivered')
  }

  /** A text has another row once it is saved. */
  #ownTexts(isMeant: (shown: Shown) => boolean): number {
    const own = [...this.#shown.values()].filter((one) => one.isOwn && isMeant(one))
    return new Set(own.map(({ text }) => text)).size
  }

  /** Only one thing at a time happens on a screen. */
  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const done = this.#work.then(work)
    this.#work = done.catch(() => {})
    return done
  }

  async #live(): Promise<void> {
    while (!this.#isClosing) {
      await this.#inTurn(() => this.#sayOrLook()).catch((error: unknown) => {
        if (!this.#isClosing) this.warnings.push(`${this.name}: ${String(error)}`)
      })
      await pause(lookEachMs)
    }
  }

  async #sayOrLook(): Promise<void> {
    const [next] = this.#texts
    const isFree = this.sent - this.delivered < underwayMax
    if (this.#isSending && next !== undefined && isFree) {
      await this.#say(next)
      this.#texts.shift()
    } else {
      const rows = await this.#rows().count()
      if (rows === 0) return
      await this.#look(this.#rows().nth(this.#looked++ % rows))
      await this.#stay()
    }
  }

  /** Until the texts in the open chat have arrived, or she has seen enough of it. */
  async #stay(): Promise<void> {
    const underWay = this.#page.locator('.message.out .state:is(.sent, .queued, .stored)').first()
    await underWay.waitFor({ state: 'detached', timeout: stayMsMax }).catch(() => {})
    await this.#read()
  }

  async #say({ to, kind, text }: PlannedText): Promise<void> {
    const row = this.#rowOf(to)
    if ((await row.count()) > 0) await this.#look(row)
    else if (kind === 'group') throw new Error(`There is no chat ${to}.`)
    else await this.#page.evaluate((name) => location.assign(`#/${name}`), to)
    const field = this.#page.getByRole('textbox', { name: `Message to ${to}`, exact: true })
    await field.fill(text)
    await field.press('Enter')
    if (this.#said++ % closesEach === 0) await this.#changeTab()
    // `17 by user-3:` is in no other text.
    const [begin = text] = text.split(':')
    const said = this.#page.locator('.message.out .text').filter({ hasText: `${begin}:` })
    await said.first().waitFor()
    await this.#read()
  }

  /** What she wrote in the one, the other has to send. */
  async #changeTab(): Promise<void> {
    const chat = this.#page.url()
    // A browser without any tab may end.
    const next = this.#followed(await this.#context.newPage())
    await this.#page.close()
    this.#page = next
    await next.goto(chat)
  }

  #rows(): Locator {
    return this.#page.locator('nav.list a.row')
  }

  #rowOf(title: string): Locator {
    const exact = this.#page.getByText(title, { exact: true })
    return this.#rows().filter({ has: exact }).first()
  }

  /** Opens a chat, takes up what a stranger began, and reads. */
  async #look(row: Locator): Promise<void> {
    const title = (await row.locator('.title').textContent()) ?? ''
    // By its title: another row may stand in its place by now.
    await this.#rowOf(title).click()
    const head = this.#page.locator('main.conversation > header')
    await head.getByRole('heading', { name: title, exact: true }).waitFor()
    const accept = this.#page.getByRole('button', { name: 'Accept', exact: true })
    if (await accept.isVisible()) await accept.click()
    const members = head.locator('button.who > span').last()
    if (title.startsWith('group-')) {
      this.#groups.set(title, ((await members.textContent()) ?? '').split(', '))
    }
    await this.#page.locator('.log li, .log .note').last().waitFor()
    await this.#read()
  }

  async #read(): Promise<void> {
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
    return this.#inTurn(async () => {
      await this.#page.getByRole('button', { name: 'New chat', exact: true }).click()
      await this.#page.getByRole('button', { name: 'New group', exact: true }).click()
      await this.#page.getByLabel('Group name', { exact: true }).fill(title)
      const others = members.filter((member) => member !== this.name)
      await this.#page.getByLabel('Names, separated by spaces').fill(others.join(' '))
      await this.#page.getByRole('button', { name: 'Create group', exact: true }).click()
      await this.#page.getByRole('heading', { name: title, exact: true, level: 2 }).waitFor()
    })
  }

  isIn({ title, members }: PlannedGroup): boolean {
    return this.#groups.get(title)?.length === members.length - 1
  }

  isWith({ title }: PlannedGroup, name: string): boolean {
    return this.#groups.get(title)?.includes(name) ?? false
  }

  /** The first group is made and changed by the first user, who has a program. */
  async remove(): Promise<void> {
    throw new Error('A page removes nobody in a soak.')
  }

  startSending(): void {
    this.#isSending = true
  }

  /** The page does it by itself. */
  async fetch(): Promise<void> {}

  /** By what all of her chats show, from their beginning. */
  report(): Promise<UserReport> {
    return this.#inTurn(async () => {
      this.#shown.clear()
      const earlier = this.#page.getByRole('button', { name: 'Earlier messages' })
      const folded = this.#page.locator('.log li.message .said > button[aria-expanded=false]')
      const chats = await this.#rows().count()
      for (let at = 0; at < chats; at++) {
        await this.#look(this.#rows().nth(at))
        while (await earlier.isVisible()) {
          const oldest = await this.#page.locator('.log li.message').first().getAttribute('id')
          await earlier.click()
          // Where there are none, the button goes.
          const answer = `.log:not(:has(.earlier)), li.message ~ [id="${oldest}"]`
          await this.#page.locator(answer).first().waitFor()
        }
        while ((await folded.count()) > 0) await folded.first().click()
        await this.#read()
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
