#!/usr/bin/env node
import module from 'node:module'
import { isMainThread } from 'node:worker_threads'

// Compiling the server's code takes longer than starting the server, so cache the compiled code. The call is optional
// because Deno 2.7 lacks this function.
module.enableCompileCache?.()
if (isMainThread) {
  const { main } = await import('./command-line.ts')
  await main(new URL(import.meta.url))
} else {
  const { runServerThread } = await import('./server-thread.ts')
  await runServerThread()
}
