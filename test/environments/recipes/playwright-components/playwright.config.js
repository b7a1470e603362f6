import { defineConfig } from '@playwright/test'

// CHROMIUM: a browser that is there already, in the place of Playwright's own.
const { CHROMIUM: executablePath, CHROMIUM_ARGS: args = '' } = process.env

export default defineConfig({
  reporter: 'line',
  use: {
    baseURL: 'http://localhost:5173',
    launchOptions: { executablePath, args: args.split('\n').filter(Boolean) },
  },
  webServer: { command: 'vite --strictPort', url: 'http://localhost:5173' },
})
