// Finds a browser of each engine, for tests that run in all of them.
import { findTool, reportMissingTool } from '../external-tool.ts'
import type { Launch } from './driver.ts'
import { findBrowser } from './index.ts'
import { launchChromium, launchFirefox } from './puppeteer.ts'
import { launchWebKit } from './webkit.ts'

export type Engine = 'chromium' | 'firefox' | 'webkit'

export const ENGINES: readonly Engine[] = ['chromium', 'firefox', 'webkit']

const FIREFOX_COMMANDS = [
  'firefox-esr',
  'firefox',
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  'C:/Program Files/Mozilla Firefox/firefox',
]

/**
 * Returns a function that launches the browser. If it is missing, calls {@link reportMissingTool} and returns
 * undefined.
 */
export async function findEngine(engine: Engine): Promise<Launch | undefined> {
  if (engine === 'chromium') {
    const found = await findBrowser()
    return found && ((proxyPort) => launchChromium(found.executablePath, found.args, proxyPort))
  }
  if (engine === 'firefox') {
    const firefox = findTool('firefox', FIREFOX_COMMANDS)
    if (firefox === undefined) return void reportMissingTool('firefox')
    return (proxyPort) => launchFirefox(firefox, proxyPort)
  }
  const driver = findTool('webkit', ['WebKitWebDriver'])
  if (driver === undefined) return void reportMissingTool('webkit', 'WebKitWebDriver not found')
  const xvfb = findTool('xvfb', ['Xvfb'])
  if (xvfb === undefined) return void reportMissingTool('webkit', 'Xvfb not found', 'xvfb')
  return (proxyPort) => launchWebKit(driver, xvfb, proxyPort)
}
