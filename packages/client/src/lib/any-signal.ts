// Replaces `AbortSignal.any`, which leaks because its combined signal cannot be detached from the source signals. On
// Node 20, a long-lived source keeps about 100 bytes per combined signal. Node also never frees a combined signal that
// still has a listener.
import { onAbort } from './signal.ts'

type Sources = readonly (AbortSignal | null | undefined)[]

export interface LinkedSignal {
  readonly signal: AbortSignal
  /** Detaches the signal from its sources. */
  readonly release: () => void
  readonly abort: (reason: unknown) => void
}

/** Returns a signal that aborts when any source aborts. The sources retain it until it aborts or is released. */
export function anySignal(sources: Sources): LinkedSignal {
  const controller = new AbortController()
  const removers: (() => void)[] = []
  const release = (): void => {
    for (const remove of removers.splice(0)) remove()
  }
  const abort = (reason: unknown): void => {
    release()
    controller.abort(reason)
  }
  for (const source of sources) {
    if (source && !controller.signal.aborted) removers.push(onAbort(source, () => abort(source.reason)))
  }
  return { signal: controller.signal, release, abort }
}

/** Runs `work` with a signal that aborts when any source aborts. Detaches the signal when the work ends. */
export async function withAnySignal<T>(sources: Sources, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const { signal, release } = anySignal(sources)
  try {
    return await work(signal)
  } finally {
    release()
  }
}

let releases: FinalizationRegistry<WeakRef<() => void>> | undefined

/** Releases a signal once `owner` is garbage-collected. Use it for a response body that may never be read. */
export function releaseWith(owner: object, { release }: LinkedSignal): void {
  // Some edge runtimes have no finalizers.
  if (typeof FinalizationRegistry === 'undefined') return
  releases ??= new FinalizationRegistry(callIfAlive)
  // The registry must not keep `owner` alive, so it holds `release` weakly. `release` references the source signals,
  // whose listeners may reference `owner`. The source signals keep `release` alive for as long as it is needed.
  releases.register(owner, new WeakRef(release))
}

function callIfAlive(reference: WeakRef<() => void>): void {
  reference.deref()?.()
}
