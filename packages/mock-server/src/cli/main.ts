#!/usr/bin/env node
import module from 'node:module'
import { isMainThread } from 'node:worker_threads'

// To compile the server takes longer than to start it: from the second time on Node has that at hand. Node 20 cannot.
module.enableCompileCache?.()
if (isMainThread) {
  const { main } = await import('./command-line.ts')
  await main(new URL(import.meta.url))
} else {
  const { runServerThread } = await import('./server-thread.ts')
  await runServerThread()
}
