/** One tab of a running browser. */
export interface Driver {
  goto(url: string): Promise<void>
  /**
   * Runs a function in the page. The function cannot use outer variables, and its arguments and result must be JSON.
   */
  evaluate<Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args): Promise<Result>
  /** Clicks the first element that matches, and rejects if there is none. */
  click(xpath: string): Promise<void>
  /** Types into the first element that matches, and rejects if there is none. */
  type(xpath: string, text: string): Promise<void>
  /** Quits the browser. */
  close(): Promise<void>
}

/** Starts a browser that sends every request, except those for 127.0.0.1, to the HTTP proxy at this local port. */
export type Launch = (proxyPort: number) => Promise<Driver>

export const WINDOW_SIZE = { width: 1280, height: 900 } as const
