import { playwright } from '@vitest/browser-playwright'
import { defineConfig } from 'vitest/config'

// CHROMIUM: a browser that is there already, in the place of Playwright's own.
const { CHROMIUM: executablePath, CHROMIUM_ARGS: args = '' } = process.env

export default defineConfig({
  test: {
    browser: {
      enabled: true,
      headless: true,
      screenshotFailures: false,
      provider: playwright({ launchOptions: { executablePath, args: args.split('\n').filter(Boolean) } }),
      instances: [{ browser: 'chromium' }],
    },
  },
})
