// The fixtures' option `load`.
import { type KubeServer, serverBehind } from '../server/kube-server.ts'
import { LoadCache } from '../server/load/load-cache.ts'
import type { LoadInput } from '../server/load/source.ts'
import type { KubeServerOptions } from '../server/options.ts'

/** The option of the test fixtures that loads objects. */
export interface LoadOption {
  /**
   * The objects with which each test starts, such as your CRDs. It accepts the same input as `server.load()`, and has
   * the same result. It is several times faster, because a worker reads and validates the input only once.
   * It does not notice a later change to those files or objects.
   *
   * With the options `storage`, `server`, `webhooks`, `webhookHandlers` or `initialResourceVersion`, or with an
   * `authorize` function, each test loads the input again.
   *
   * @example
   * ```ts
   * test.override({ kubeOptions: { load: new URL('../config/crd/bases/', import.meta.url) } })
   * ```
   */
  readonly load?: LoadInput
}

interface Known {
  readonly sources: readonly unknown[]
  readonly options: string
  readonly cache: LoadCache
}

const MAX_INPUTS = 8
/** A fixture may create its options for each test, so these are compared by value. The latest is first. */
let recent: readonly Known[] = []

/** Loads `input` into a server that is in its initial state. */
export async function loadOnce(
  server: KubeServer,
  input: LoadInput | undefined,
  options: KubeServerOptions & { readonly server?: KubeServer },
): Promise<void> {
  if (input === undefined) return
  const { storage, webhooks, webhookHandlers, authorize, initialResourceVersion } = options
  const dependsOnCaller = options.server ?? storage ?? webhooks ?? webhookHandlers ?? typeof authorize === 'function'
  // A copy of a CRD needs fewer writes, which a test with fixed versions would notice.
  if (dependsOnCaller || initialResourceVersion !== undefined) await server.load(input)
  else await serverBehind(server)!.load(input, {}, cacheFor(input, options))
}

function cacheFor(input: LoadInput, given: KubeServerOptions): LoadCache {
  const sources = [input].flat().map(identityOf)
  // A copy gets the time of its own server's clock.
  const options = JSON.stringify({ ...given, clock: undefined })
  const isSame = (known: Known): boolean =>
    known.options === options &&
    known.sources.length === sources.length &&
    known.sources.every((source, index) => source === sources[index])
  const known = recent.find(isSame) ?? { sources, options, cache: new LoadCache() }
  recent = [known, ...recent.filter((other) => other !== known)].slice(0, MAX_INPUTS)
  return known.cache
}

/** A string source is YAML, which cannot start with `@`. */
function identityOf(source: unknown): unknown {
  const { href } = Object(source) as Partial<URL>
  return typeof href === 'string' ? `@${href}` : source
}
