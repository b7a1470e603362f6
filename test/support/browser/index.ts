// Finds a browser for Playwright. When run as a program, this file exits with 1 if there is none.
import { findTool, reportMissingTool } from '../external-tool.ts'

/** Options for Playwright's `chromium.launch`. */
export interface LaunchOptions {
  readonly executablePath: string
  readonly args: string[]
}

const COMMANDS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome']
/** Chrome's installers do not add it to PATH on these platforms. */
const DEFAULT_LOCATIONS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  win32: ['C:/Program Files/Google/Chrome/Application/chrome'],
}
const ARGS = ['--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1']

/** Returns `$FRESHREAD_CHROMIUM` or an installed browser. Throws if there is none. */
export async function requireBrowser(): Promise<LaunchOptions> {
  const executablePath = findChromium()
  if (executablePath === undefined) throw new Error('Chromium not found (set FRESHREAD_CHROMIUM or put it on PATH)')
  return { executablePath, args: ARGS }
}

/** Like {@link requireBrowser}, but reports a missing browser and returns undefined, so that tests can be skipped. */
export async function findBrowser(): Promise<LaunchOptions | undefined> {
  const executablePath = findChromium()
  if (executablePath !== undefined) return { executablePath, args: ARGS }
  reportMissingTool('chromium')
  return undefined
}

function findChromium(): string | undefined {
  return findTool('chromium', [...COMMANDS, ...(DEFAULT_LOCATIONS[process.platform] ?? [])])
}

if (import.meta.main) process.exitCode = findChromium() === undefined ? 1 : 0
