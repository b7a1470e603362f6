import { playwright } from '@vitest/browser-playwright'
import { defineConfig } from 'vitest/config'

// Set CHROMIUM to use an installed browser instead of the one that Playwright downloads.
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
