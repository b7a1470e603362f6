// Runs a program and its checks against a real kube-apiserver, in real time and without faults.
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient, isNotFound } from '@freshread/client'
import type { Cluster, Context, Program, Resource } from './program.ts'

const API_VERSIONS: Readonly<Record<Resource, string>> = {
  configmaps: 'v1',
  secrets: 'v1',
  widgets: 'example.com/v1',
}

/** Longer than any program's polling interval. */
const CONVERGENCE_MS = 30_000

/** How long a program keeps running at the end, so that a hot loop shows in the number of writes. */
const QUIET_MS = 3000

/** Returns a `fetch` that sends every request to `base`. As in `explore()`, it accepts a path and ignores the host. */
function fetchTo(base: string): Context['fetch'] {
  return (input, init) => {
    const { pathname, search } = new URL(input instanceof Request ? input.url : input, base)
    const url = base + pathname + search
    return fetch(input instanceof Request ? new Request(url, input) : url, init)
  }
}

/** Returns a Cluster whose `dump()` calls all read the same revision, as they do within one check of `explore()`. */
function snapshotOf(base: string): Cluster {
  const kube = new KubeClient({ baseURL: base })
  let exact: { resourceVersion: string; resourceVersionMatch: 'Exact' } | undefined
  return {
    fetch: fetchTo(base),
    load: (objects) => kube.apply(objects, { fieldManager: 'test' }),
    async dump(resource) {
      try {
        const { items, metadata } = await kube.resource(API_VERSIONS[resource], resource).list(exact).all()
        exact ??= { resourceVersion: metadata.resourceVersion!, resourceVersionMatch: 'Exact' }
        return items
      } catch (error) {
        // The program has not installed its CRD yet.
        if (isNotFound(error)) return []
        throw error
      }
    },
  }
}

/**
 * Runs a program, and performs the user actions in `others` one at a time. The `eventually` check must pass after the
 * start and after each action. The `always` check must pass after each write. If the program has returned, each action
 * starts it again.
 *
 * @returns the number of the program's write requests, without those for Leases
 */
export async function runOnRealServer(program: Program, base: string): Promise<number> {
  const stop = new AbortController()
  const errors: unknown[] = []
  let writes = 0
  let running: Promise<unknown> | undefined

  const checkAlways = async (): Promise<unknown> =>
    program.always?.(snapshotOf(base)).catch((error) => errors.push(error))

  const checkedFetch: Context['fetch'] = async (input, init) => {
    const response = await fetchTo(base)(input, init)
    const method = init?.method ?? (input instanceof Request ? input.method : 'GET')
    if (method !== 'GET' && !response.url.includes('/leases')) {
      writes++
      await checkAlways()
    }
    return response
  }

  async function converge(): Promise<void> {
    running ??= program
      .run({ fetch: checkedFetch, signal: stop.signal, options: {} })
      .catch((error: unknown) => stop.signal.aborted || errors.push(error))
      .finally(() => (running = undefined))
    for (const deadline = Date.now() + CONVERGENCE_MS; errors.length === 0; await sleep(100)) {
      try {
        return await program.eventually(snapshotOf(base))
      } catch (error) {
        if (Date.now() > deadline) throw error
      }
    }
    throw errors[0]
  }

  await program.setup(snapshotOf(base))
  try {
    await converge()
    for (const act of Object.values(program.others ?? {})) {
      await act(snapshotOf(base))
      await checkAlways()
      await converge()
    }
    await sleep(QUIET_MS)
    await program.eventually(snapshotOf(base))
  } finally {
    stop.abort()
    await running
  }
  if (errors.length > 0) throw errors[0]
  return writes
}
