/** One interface to a page in Chromium, Firefox or WebKit. Playwright can drive only its own builds of the last two. */
import type { Page } from 'playwright-core'
import { until } from '../../support/until.js'

/** The basic commands, which each engine implements. They act once and do not wait for an element. */
export interface Commands {
  goto(url: string): Promise<void>
  reload(): Promise<void>
  /** Evaluates an expression in the page, and waits for it if it is a promise. */
  run(expression: string): Promise<unknown>
  click(selector: string): Promise<void>
  /** Types into a field. For a file input, `text` is the path of a file. */
  type(selector: string, text: string): Promise<void>
  /** Returns a PNG of the visible part of the page. */
  screenshot(): Promise<Uint8Array>
  close(): Promise<void>
}

/** These WebDriver errors mean that the page was still changing, and that the command had no effect. */
const notReady =
  /^(no such element|stale element reference|element (click intercepted|not interactable))/

/** Drives one page. Elements are named by a CSS selector, and optionally by their whole text or `aria-label`. */
export class Driver {
  /** The browser's name, for the titles of assertions. */
  readonly name: string
  readonly #commands: Commands
  #marks = 0

  constructor(name: string, commands: Commands) {
    this.name = name
    this.#commands = commands
  }

  goto(url: string): Promise<void> {
    return this.#commands.goto(url)
  }

  reload(): Promise<void> {
    return this.#commands.reload()
  }

  /** Calls `script` in the page. Its arguments and its result must be JSON values. */
  async evaluate<Args extends unknown[], Result>(
    script: (...args: Args) => Result,
    ...args: Args
  ): Promise<Awaited<Result>> {
    return (await this.#commands.run(`(${script})(...${JSON.stringify(args)})`)) as Awaited<Result>
  }

  /** Waits until `condition` is truthy in the page. A failure quotes what the page shows. */
  waitFor<Args extends unknown[]>(
    condition: (...args: Args) => unknown,
    ...args: Args
  ): Promise<void> {
    const expression = `(async () => Boolean(await (${condition})(...${JSON.stringify(args)})))()`
    const holds = async () => (await this.#commands.run(expression)) === true
    return this.#until(holds, `${condition} with ${JSON.stringify(args)}`)
  }

  /** Waits until an element that matches `selector` contains `text`. */
  see(selector: string, text = ''): Promise<void> {
    const isShown = (selector: string, text: string) =>
      [...document.querySelectorAll(selector)].some((one) => one.textContent?.includes(text))
    return this.waitFor(isShown, selector, text)
  }

  /** Waits for the last enabled element that matches, and clicks it. A click that misses a moving element is repeated. */
  click(selector: string, label?: string): Promise<void> {
    return this.#act(selector, label, async (marked) => {
      await this.evaluate(cancelMissedClick, marked)
      await this.#commands.click(marked)
      if (await this.evaluate(endClick, marked)) throw new Error('element click intercepted')
    })
  }

  /** Waits for a field, and types into it. For a file input, `text` is the path of a file. */
  type(selector: string, text: string): Promise<void> {
    return this.#act(selector, undefined, (marked) => this.#commands.type(marked, text))
  }

  /** Returns a PNG of the visible part of the page. */
  screenshot(): Promise<Uint8Array> {
    return this.#commands.screenshot()
  }

  close(): Promise<void> {
    return this.#commands.close()
  }

  #act(
    selector: string,
    label: string | undefined,
    action: (marked: string) => Promise<void>,
  ): Promise<void> {
    const isDone = async () => {
      const mark = String(++this.#marks)
      if (!(await this.evaluate(markElement, selector, label ?? null, mark))) return false
      try {
        await action(`[data-driven="${mark}"]`)
        return true
      } catch (error) {
        if (error instanceof Error && notReady.test(error.message)) return false
        throw error
      }
    }
    return this.#until(isDone, `${selector} ${label ?? ''} can be used`)
  }

  async #until(condition: () => Promise<boolean>, what: string): Promise<void> {
    try {
      await until(condition, what)
    } catch (cause) {
      const shown = await this.#commands.run('document.body.innerText').catch(() => 'nothing')
      throw new Error(`${this.name}: ${cause}\nThe page shows: ${shown}`, { cause })
    }
  }
}

/** Runs in the page. It marks an element, because CSS cannot select by text. */
function markElement(selector: string, label: string | null, mark: string): boolean {
  const found = [...document.querySelectorAll(selector)].filter(
    (one) =>
      !one.matches(':disabled') &&
      (label === null || [one.getAttribute('aria-label'), one.textContent?.trim()].includes(label)),
  )
  found.at(-1)?.setAttribute('data-driven', mark)
  return found.length > 0
}

/** Runs in the page. WebDriver clicks at the coordinates that an element had a moment ago, and reports no miss. */
function cancelMissedClick(marked: string): void {
  const { dataset } = document.documentElement
  dataset.aimed = marked
  const check = (event: Event) => {
    if (dataset.aimed !== marked || (event.target as Element).closest(marked)) return
    dataset.missed = marked
    event.preventDefault()
    event.stopImmediatePropagation()
  }
  addEventListener('click', check, { capture: true, once: true })
}

/** Runs in the page, and returns whether the click has missed. */
function endClick(marked: string): boolean {
  const { dataset } = document.documentElement
  delete dataset.aimed
  return dataset.missed === marked
}

/** Drives a page of Playwright's Chromium. */
export function driveChromium(page: Page): Driver {
  page.setDefaultTimeout(120_000)
  return new Driver('Chromium', {
    goto: async (url) => void (await page.goto(url)),
    reload: async () => void (await page.reload()),
    run: (expression) => page.evaluate(expression),
    click: async (selector) => {
      const element = await page.$(selector)
      if (element === null) throw new Error('no such element')
      await element.click().catch((error: Error) => {
        throw /not attached/.test(error.message) ? new Error('stale element reference') : error
      })
    },
    type: async (selector, text) => {
      const field = page.locator(selector)
      if ((await field.getAttribute('type')) === 'file') await field.setInputFiles(text)
      else await field.pressSequentially(text)
    },
    screenshot: () => page.screenshot(),
    close: () => page.close(),
  })
}
