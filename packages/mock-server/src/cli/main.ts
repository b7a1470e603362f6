#!/usr/bin/env node
import module from 'node:module'

// To compile the server takes longer than to start it: from the second time on Node has that at hand. Node 20 cannot.
module.enableCompileCache?.()
const { main } = await import('./command-line.ts')
await main()
