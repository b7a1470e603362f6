// WebKitGTK has Safari's engine. Its driver speaks classic WebDriver, and its browser has no headless mode.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import pRetry from 'p-retry'
import { Builder, By } from 'selenium-webdriver'
import { type Driver, WINDOW_SIZE } from './driver.ts'
import { freePort } from '../net/listen.ts'

export async function launchWebKit(driverPath: string, xvfbPath: string, proxyPort: number): Promise<Driver> {
  await using cleanup = new AsyncDisposableStack()
  const home = mkdtempSync(join(tmpdir(), 'freshread-webkit-'))
  cleanup.defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }))
  const display = await startDisplay(xvfbPath, cleanup)
  // Disable compositing, because without a GPU it uses more CPU time than the tests themselves.
  const env = { HOME: home, DISPLAY: display, LANG: 'C.UTF-8', WEBKIT_DISABLE_COMPOSITING_MODE: '1' }
  const driverUrl = await startDriver(driverPath, env, cleanup)

  const proxy = `127.0.0.1:${proxyPort}`
  const session = await new Builder()
    .disableEnvironmentOverrides()
    .usingServer(driverUrl)
    .withCapabilities({
      browserName: 'MiniBrowser',
      proxy: { proxyType: 'manual', httpProxy: proxy, sslProxy: proxy, noProxy: ['127.0.0.1'] },
    })
    .build()
  cleanup.defer(() => session.quit())
  await session.manage().window().setRect(WINDOW_SIZE)

  const running = cleanup.move()
  return {
    goto: (url) => session.get(url),
    evaluate: (run, ...args) => session.executeScript(run, ...args),
    click: (xpath) => session.findElement(By.xpath(xpath)).click(),
    type: (xpath, text) => session.findElement(By.xpath(xpath)).sendKeys(text),
    close: () => running.disposeAsync(),
  }
}

/** Starts a virtual X server on a free display, and returns the value for `$DISPLAY`. */
async function startDisplay(xvfbPath: string, cleanup: AsyncDisposableStack): Promise<string> {
  const screen = `${WINDOW_SIZE.width}x${WINDOW_SIZE.height}x24`
  const xvfb = spawn(xvfbPath, ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', screen])
  cleanup.defer(() => void xvfb.kill())
  await once(xvfb, 'spawn')
  const errors = text(xvfb.stderr)
  for await (const number of createInterface(xvfb.stdout)) return `:${number}`
  throw new Error(`${xvfbPath} exited before it opened a display: ${await errors}`)
}

/** Starts WebKitWebDriver, and returns its URL once it responds. */
async function startDriver(path: string, env: NodeJS.ProcessEnv, cleanup: AsyncDisposableStack): Promise<string> {
  const port = await freePort()
  const driver = spawn(path, [`--port=${port}`], { env, stdio: 'ignore' })
  cleanup.defer(() => void driver.kill())
  await once(driver, 'spawn')
  const exited = new AbortController()
  driver.once('exit', (code, signal) => exited.abort(new Error(`${path} exited with ${code ?? signal}`)))
  const url = `http://127.0.0.1:${port}`
  await pRetry(() => fetch(`${url}/status`), { retries: 600, factor: 1, minTimeout: 100, signal: exited.signal })
  return url
}
