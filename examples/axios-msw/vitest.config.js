import { playwright } from '@vitest/browser-playwright'
import { defineConfig } from 'vitest/config'

const browser = {
  enabled: true,
  headless: true,
  screenshotFailures: false,
  // Set CHROMIUM to use an installed browser instead of Playwright's.
  provider: playwright({ launchOptions: { executablePath: process.env.CHROMIUM } }),
  instances: [{ browser: 'chromium' }],
}

export default defineConfig({
  test: {
    projects: [
      { test: { name: 'node', setupFiles: 'tests/setup-node.ts' } },
      { test: { name: 'browser', setupFiles: 'tests/setup-browser.ts', browser } },
    ],
  },
})
