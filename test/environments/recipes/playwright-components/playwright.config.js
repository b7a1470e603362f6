import { defineConfig } from '@playwright/test'

// Set CHROMIUM to use an installed browser instead of the one that Playwright downloads.
const { CHROMIUM: executablePath, CHROMIUM_ARGS: args = '' } = process.env

export default defineConfig({
  reporter: 'line',
  use: {
    baseURL: 'http://localhost:5173',
    launchOptions: { executablePath, args: args.split('\n').filter(Boolean) },
  },
  webServer: { command: 'vite --strictPort', url: 'http://localhost:5173' },
})
