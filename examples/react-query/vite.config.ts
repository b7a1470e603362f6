import { defineConfig } from 'vite'

// The address of `freshread serve` or `kubectl proxy`. The prefix also covers /apis.
export default defineConfig({
  server: { proxy: { '/api': { target: 'http://127.0.0.1:8001', ws: true } } },
})
