// Defines the calls that the restart tests send, and checks their results against docs/client/retries.md. Each write
// stores its call's ID and a count, so the stored objects show how often it was applied.
import { mayHaveBeenApplied } from '@freshread/client'
import type { Client, ConfigMap } from './clients.ts'

export const OPERATIONS = ['read', 'create', 'increment', 'idempotent update'] as const
export type Operation = (typeof OPERATIONS)[number]

/** While the session holds a write back, it probes the server with GETs of an object with this name. */
export const PROBE_NAME = 'freshread-probe'

export interface CallResult {
  readonly id: string
  readonly operation: Operation
  readonly error?: unknown
  /** The client failed on a write, rather than on the read before it. */
  readonly hasFailedToWrite?: boolean
}

/** The ConfigMap for one call. Calls share no objects, so a conflict can only come from the call's own attempts. */
export function counterFor(id: string): ConfigMap {
  return { metadata: { name: id }, data: { id, count: '0' } }
}

/** Returns the ID of the call that sent this request body. */
export function idOf(body: string): string {
  return (JSON.parse(body) as ConfigMap).data!['id']!
}

export async function call(
  client: Client,
  operation: Operation,
  id: string,
  signal?: AbortSignal,
): Promise<CallResult> {
  let isWriting = false
  const send: Client = (message) => {
    isWriting = message.method !== 'GET'
    return client({ ...message, ...(signal && { signal }) })
  }
  const data = { id, count: '1' }
  try {
    if (operation === 'read') await send({ method: 'GET', name: id })
    else if (operation === 'create') await send({ method: 'POST', body: { metadata: { generateName: 'new-' }, data } })
    else if (operation === 'increment') await increment(send, id)
    else await send({ method: 'PUT', name: id, body: { metadata: { name: id }, data }, idempotent: true })
    return { id, operation }
  } catch (error) {
    return { id, operation, error, hasFailedToWrite: isWriting }
  }
}

async function increment(send: Client, id: string): Promise<void> {
  const counter = await send({ method: 'GET', name: id })
  const data = { id, count: String(Number(counter.data!['count']) + 1) }
  await send({ method: 'PUT', name: id, body: { ...counter, data } })
}

export function timesApplied({ id }: CallResult, stored: readonly ConfigMap[]): number {
  return stored.reduce((sum, { data }) => sum + (data?.['id'] === id ? Number(data['count']) : 0), 0)
}

/** @param isUnsent the call's write is known not to have left the client */
export function violationsOf(
  result: CallResult,
  stored: readonly ConfigMap[],
  mayFail: boolean,
  isUnsent = false,
): string[] {
  const { id, operation, error, hasFailedToWrite } = result
  const applied = timesApplied(result, stored)
  const broken = {
    'a write was applied twice': applied > 1,
    'a write was applied although its error denies that': applied > 0 && !!error && !mayHaveBeenApplied(error),
    'a write that was never sent is in doubt': isUnsent && hasFailedToWrite && mayHaveBeenApplied(error),
    'a call failed': !!error && !mayFail,
  }
  return Object.entries(broken).flatMap(([rule, isBroken]) =>
    isBroken ? `${rule}: ${operation} ${id}, ${String(error)}` : [],
  )
}
