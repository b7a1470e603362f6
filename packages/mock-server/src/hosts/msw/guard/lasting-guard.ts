// The guard that outlasts MSW: network-guard.ts in Node, and page-guard.ts in a browser. route.ts has the route that
// blocks requests earlier, and with a more exact reason, while FreshRead intercepts.
import { addGuardedAddress } from './guarded-addresses.ts'
import type { ServerAddress } from '../match.ts'
import { guardNetwork } from './network-guard.ts'
import { guardPage } from './page-guard.ts'

/** Keeps requests for Kubernetes resources at `baseUrl` from the network, from the time that MSW first listens. */
export function guardAddress(baseUrl: ServerAddress | undefined): void {
  addGuardedAddress(baseUrl)
  // The fetch of Bun and Deno does not use node:net.
  const { bun, deno } = globalThis.process?.versions ?? {}
  if (bun !== undefined || deno !== undefined) return
  // Check the runtime, not the entry point, because a simulated DOM can resolve the browser's entry point in Node.
  if (globalThis.process?.getBuiltinModule === undefined) guardPage()
  else guardNetwork()
}
