import pRetry from 'p-retry'
import type { Driver } from './driver.ts'
import { EMPTY_PAGE } from './offline-proxy.ts'

interface RecordingWindow {
  uncaughtErrors?: string[]
}

/** Retries an action until the page is ready for it. The limit allows for a busy machine. */
function eventually<T>(action: () => Promise<T>): Promise<T> {
  return pRetry(action, { retries: Infinity, factor: 1, minTimeout: 100, maxRetryTime: 100_000 })
}

/** Controls a page in any browser engine. Elements are selected by XPath, which every driver supports. */
export class Tab {
  readonly #driver: Driver

  constructor(driver: Driver) {
    this.#driver = driver
  }

  /** Loads a page, and from then on records its uncaught errors. */
  async open(url: string): Promise<void> {
    await this.#driver.goto(url)
    await this.#driver.evaluate(() => {
      const errors: string[] = ((window as RecordingWindow).uncaughtErrors = [])
      addEventListener('error', ({ message }) => errors.push(message))
      addEventListener('unhandledrejection', ({ reason }) => errors.push(`Unhandled rejection: ${String(reason)}`))
    })
  }

  uncaughtErrors(): Promise<string[]> {
    return this.#driver.evaluate(() => (window as RecordingWindow).uncaughtErrors ?? [])
  }

  /** Runs a script in a new page, and returns the JSON object that it writes to the body. */
  async run(script: string, url: string = EMPTY_PAGE): Promise<unknown> {
    await this.open(url)
    await this.#driver.evaluate((text) => {
      document.body.textContent = ''
      document.head.append(Object.assign(document.createElement('script'), { text }))
    }, script)
    return JSON.parse(await this.waitFor('//body[starts-with(., "{")]'))
  }

  /** See {@link Driver.evaluate}. */
  evaluate<Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args): Promise<Result> {
    return this.#driver.evaluate(run, ...args)
  }

  /** Returns the text of each matching element, without waiting. */
  texts(xpath: string): Promise<string[]> {
    return this.#driver.evaluate((path) => {
      const found = document.evaluate(path, document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE)
      return Array.from({ length: found.snapshotLength }, (_, index) => found.snapshotItem(index)!.textContent ?? '')
    }, xpath)
  }

  /** Waits for an element, and returns its text. */
  async waitFor(xpath: string): Promise<string> {
    return eventually(async () => {
      const [text] = await this.texts(xpath)
      if (text !== undefined) return text
      const shown = await this.#driver.evaluate(() => document.body.innerText.slice(0, 2000))
      throw new Error([`No element matches ${xpath}`, ...(await this.uncaughtErrors()), shown].join('\n'))
    })
  }

  async click(xpath: string): Promise<void> {
    await this.waitFor(xpath)
    // Retry, because the page may replace the element between the lookup and the click.
    await eventually(() => this.#driver.click(xpath))
  }

  /** Chooses an option by its value. The drivers cannot click in the native list of a `<select>`. */
  async select(xpath: string, value: string): Promise<void> {
    const option = `${xpath}//option[@value="${value}"]`
    await this.waitFor(option)
    await this.#driver.evaluate((path) => {
      const found = document.evaluate(path, document).iterateNext() as HTMLOptionElement
      found.selected = true
      for (const type of ['input', 'change']) found.closest('select')!.dispatchEvent(new Event(type, { bubbles: true }))
    }, option)
  }

  async type(xpath: string, text: string): Promise<void> {
    await this.waitFor(xpath)
    await this.#driver.type(xpath, text)
  }
}
