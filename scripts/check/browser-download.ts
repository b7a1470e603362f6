// Checks how much a page downloads to start the built mock server and send one request. Like Vite, it uses Rolldown.
//
// To reduce the size, lazy-load code only for features that already wait for a download, such as OpenAPI and the
// simulated cluster. If any other request waited for a download, later requests could overtake it, and stepping a fake
// clock would not complete it.
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { Rolldown } from 'tsdown'

const LIMIT_KB = 737

/** The modules that `setupKubeBrowser()` imports dynamically before it resolves. */
const LOADED_BY_SETUP = [
  /\/dist\/page-[\w-]+\.mjs$/,
  /\/dist\/relay-[\w-]+\.mjs$/,
  /\/msw\/.*\/experimental\/index\.js$/,
]

const { output } = await Rolldown.build({
  input: join(import.meta.dirname, '../../packages/mock-server/dist/hosts/browser.mjs'),
  platform: 'browser',
  output: { minify: true },
  write: false,
})
const chunks = output.filter((file) => file.type === 'chunk')

const downloaded = new Set(chunks.filter(({ isEntry }) => isEntry))
for (const pattern of LOADED_BY_SETUP) {
  const chunk = chunks.find(({ moduleIds }) => moduleIds.some((id) => pattern.test(id.replaceAll('\\', '/'))))
  if (chunk === undefined) throw new Error(`No bundled module matches ${pattern}; update LOADED_BY_SETUP`)
  downloaded.add(chunk)
}
// Iterating a Set also visits the chunks that the loop adds.
for (const { imports } of downloaded) {
  for (const chunk of chunks) if (imports.includes(chunk.fileName)) downloaded.add(chunk)
}

const sizeKb = [...downloaded].reduce((sum, { code }) => sum + gzipSync(code).length, 0) / 1000
const isTooLarge = sizeKb > LIMIT_KB
console.log(`setupKubeBrowser and one request: ${sizeKb.toFixed(1)} kB${isTooLarge ? `; exceeds ${LIMIT_KB} kB` : ''}`)
if (isTooLarge) process.exitCode = 1
