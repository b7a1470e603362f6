import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import type { Driver } from './driver.ts'
import { type Engine, findEngine } from './engines.ts'
import { type OfflineProxy, startOfflineProxy } from './offline-proxy.ts'
import { Tab } from './tab.ts'

const TIMEOUT_MS = 120_000

/**
 * Defines a suite for each engine, and skips it if that browser is not installed. The tests of a suite share one tab.
 * An uncaught error in the page fails the test.
 */
export async function describeBrowsers(
  engines: readonly Engine[],
  defineTests: (tab: () => Tab, engine: Engine) => void,
): Promise<void> {
  for (const engine of engines) {
    const launch = await findEngine(engine)
    describe.skipIf(!launch)(`in ${engine}`, { timeout: TIMEOUT_MS }, () => {
      let proxy: OfflineProxy | undefined
      let driver: Driver | undefined
      const tab = (): Tab => new Tab(driver!)

      beforeAll(async () => {
        proxy = await startOfflineProxy()
        driver = await launch!(proxy.port)
      }, TIMEOUT_MS)
      afterEach(async () => expect(await tab().uncaughtErrors(), 'uncaught errors in the page').toEqual([]), TIMEOUT_MS)
      afterAll(async () => {
        proxy?.close()
        await driver?.close()
      }, TIMEOUT_MS)

      defineTests(tab, engine)
    })
  }
}
