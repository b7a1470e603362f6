import type { Target } from '../target.ts'
import type { Client } from './client.ts'

/** The compared clients. Each imports only its own library, so that start-up times can be compared. */
export const CONTENDERS: Readonly<Record<string, (target: Target) => Promise<Client>>> = {
  'FreshRead, recommended': async (target) =>
    (await import('./clients/freshread.ts')).createClient(target, { session: { defaults: '2027-01' } }),
  'FreshRead, defaults': async (target) => (await import('./clients/freshread.ts')).createClient(target),
  // Separates the cost of the request that the recommended session sends from the cost of its own code.
  'FreshRead, consistent GET': async (target) =>
    (await import('./clients/freshread.ts')).createClient(target, { consistent: true }),
  'client-node': async (target) => (await import('./clients/client-node.ts')).createClient(target),
  'client-node, reused connection': async (target) =>
    (await import('./clients/client-node.ts')).createClient(target, { reuseConnection: true }),
  'axios-retry': async (target) => (await import('./clients/axios-retry.ts')).createClient(target),
}
