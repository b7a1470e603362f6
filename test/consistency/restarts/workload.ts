// Calls whose effects can be counted afterwards, and the guarantees of docs/client/restarts.md.
import { mayHaveBeenApplied } from '@freshread/client'
import type { Client, ConfigMap } from './clients.ts'

export const OPERATIONS = ['read', 'create', 'increment', 'idempotent update'] as const
export type Operation = (typeof OPERATIONS)[number]

export interface CallResult {
  readonly id: string
  readonly operation: Operation
  readonly error?: unknown
}

/** The object that a call needs. Each call has its own, so any conflict is with one of its own attempts. */
export function counterFor(id: string): ConfigMap {
  return { metadata: { name: id }, data: { id, count: '0' } }
}

export async function call(
  client: Client,
  operation: Operation,
  id: string,
  signal?: AbortSignal,
): Promise<CallResult> {
  const send: Client = (message) => client({ ...message, ...(signal && { signal }) })
  const data = { id, count: '1' }
  try {
    if (operation === 'read') await send({ method: 'GET', name: id })
    else if (operation === 'create') await send({ method: 'POST', body: { metadata: { generateName: 'new-' }, data } })
    else if (operation === 'increment') await increment(send, id)
    else await send({ method: 'PUT', name: id, body: { metadata: { name: id }, data }, idempotent: true })
    return { id, operation }
  } catch (error) {
    return { id, operation, error }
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

export function violationsOf(result: CallResult, stored: readonly ConfigMap[], mayFail: boolean): string[] {
  const { id, operation, error } = result
  const applied = timesApplied(result, stored)
  const broken = {
    'a write was applied twice': applied > 1,
    'a write was applied although its error denies that': applied > 0 && !!error && !mayHaveBeenApplied(error),
    'a call failed': !!error && !mayFail,
  }
  return Object.entries(broken).flatMap(([rule, isBroken]) =>
    isBroken ? `${rule}: ${operation} ${id}, ${String(error)}` : [],
  )
}
