// Finds a browser for Playwright. When run as a program, this file prints the browser's path or fails.
import { execFileSync } from 'node:child_process'
import pRetry from 'p-retry'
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

/** Returns `$FRESHREAD_CHROMIUM`, an installed browser, or the Linux build from npm. Throws if there is none. */
export async function requireBrowser(): Promise<LaunchOptions> {
  const executablePath = findTool('chromium', [...COMMANDS, ...(DEFAULT_LOCATIONS[process.platform] ?? [])])
  return executablePath === undefined ? bundledBrowser() : { executablePath, args: ARGS }
}

/** Like {@link requireBrowser}, but reports a missing browser and returns undefined, so that tests can be skipped. */
export async function findBrowser(): Promise<LaunchOptions | undefined> {
  try {
    return await requireBrowser()
  } catch (error) {
    reportMissingTool('chromium', (error as Error).message)
    return undefined
  }
}

async function bundledBrowser(): Promise<LaunchOptions> {
  const platform = `${process.platform}-${process.arch}`
  if (platform !== 'linux-x64') throw new Error(`Chromium is not installed, and npm has no build for ${platform}`)
  const { default: chromium } = await import('@sparticuz/chromium')
  chromium.setGraphicsMode = false
  const executablePath = await chromium.executablePath()
  // Check that the browser starts, because the system may lack its shared libraries. Retry on ETXTBSY, which means that
  // another test file is still unpacking the browser.
  await pRetry(() => execFileSync(executablePath, ['--version'], { stdio: 'pipe' }), {
    shouldRetry: ({ error }) => (error as NodeJS.ErrnoException).code === 'ETXTBSY',
  })
  return { executablePath, args: chromium.args }
}

if (import.meta.main) console.log((await requireBrowser()).executablePath)
