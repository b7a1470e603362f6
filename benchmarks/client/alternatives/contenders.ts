import type { Target } from '../target.ts'
import type { Client } from './client.ts'

/** The compared clients. Each imports only its own library, so that start-up times can be compared. */
export const CONTENDERS: Readonly<Record<string, (target: Target) => Promise<Client>>> = {
  FreshRead: async (target) => (await import('./clients/freshread.ts')).createClient(target),
  'client-node': async (target) => (await import('./clients/client-node.ts')).createClient(target),
  'client-node, reused connection': async (target) =>
    (await import('./clients/client-node.ts')).createClient(target, { reuseConnection: true }),
  'axios-retry': async (target) => (await import('./clients/axios-retry.ts')).createClient(target),
}
