// Playwright drives only its own builds of Firefox. Puppeteer drives an installed one, over WebDriver BiDi.
import { launch, type LaunchOptions } from 'puppeteer-core'
import { type Driver, WINDOW_SIZE } from './driver.ts'

export function launchChromium(executablePath: string, args: readonly string[], proxyPort: number): Promise<Driver> {
  // Chromium's sandbox does not start as root. Without the back/forward cache, Back always loads a page again.
  const flags = ['--no-sandbox', '--disable-back-forward-cache', `--proxy-server=127.0.0.1:${proxyPort}`]
  return start({ executablePath, args: [...args, ...flags] })
}

export function launchFirefox(executablePath: string, proxyPort: number): Promise<Driver> {
  return start({
    browser: 'firefox',
    executablePath,
    extraPrefsFirefox: {
      'network.proxy.type': 1,
      'network.proxy.http': '127.0.0.1',
      'network.proxy.http_port': proxyPort,
      'network.proxy.ssl': '127.0.0.1',
      'network.proxy.ssl_port': proxyPort,
      // Without these settings, Firefox retries its background requests without the proxy, and looks up their hosts.
      'network.proxy.allow_bypass': false,
      'network.proxy.failover_direct': false,
      'network.dns.disabled': true,
    },
  })
}

async function start(options: LaunchOptions): Promise<Driver> {
  const browser = await launch({ ...options, defaultViewport: WINDOW_SIZE, timeout: 90_000 })
  const page = await browser.newPage().catch(async (error: unknown) => {
    await browser.close()
    throw error
  })
  return {
    goto: async (url) => void (await page.goto(url, { timeout: 60_000 })),
    evaluate: page.evaluate.bind(page) as Driver['evaluate'],
    click: (xpath) => page.click(`xpath/${xpath}`),
    type: (xpath, text) => page.type(`xpath/${xpath}`, text),
    close: () => browser.close(),
  }
}
