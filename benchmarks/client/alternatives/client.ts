export const namespace = 'default'
export const name = 'settings'
export const COLLECTION: string = `/api/v1/namespaces/${namespace}/configmaps`
export const MERGE_PATCH = 'application/merge-patch+json'

export interface ConfigMap {
  readonly metadata?: { readonly name?: string; readonly resourceVersion?: string }
  readonly data?: Record<string, string>
}

export interface Cache extends AsyncDisposable {
  readonly get: () => Promise<ConfigMap | undefined>
}

/** Writes and reads the namespace's only ConfigMap. */
export interface Client {
  readonly replace: (body: ConfigMap) => Promise<ConfigMap>
  /** Sends a merge patch to any ConfigMap. */
  readonly patch: (object: string, body: ConfigMap) => Promise<unknown>
  /** Reads, changes and writes the ConfigMap, with five attempts. Absent if the library has no such helper. */
  readonly update?: (change: (stored: ConfigMap) => ConfigMap) => Promise<unknown>
  readonly get: () => Promise<ConfigMap>
  readonly list: () => Promise<readonly ConfigMap[]>
  readonly listAtVersion0: () => Promise<readonly ConfigMap[]>
  /** Resolves once the library's cache has loaded. */
  readonly startCache?: () => Promise<Cache>
}

/** The ConfigMap, of about 1 kB, with a new value. */
export function nextConfigMap(): Required<ConfigMap> {
  return { metadata: { name }, data: { value: crypto.randomUUID(), padding: 'x'.repeat(500) } }
}
