import { KubeClient } from '../../src/api/kube-client.ts'
import { FreshReadSession } from '../../src/session/fresh-read-session.ts'
import type { SessionOptions } from '../../src/session/options.ts'
import { BASE, type Cluster } from './clusters/cluster.ts'

/** A ConfigMap, as tests write it. */
export interface ConfigMap {
  apiVersion?: string
  kind?: string
  metadata: {
    name?: string
    generateName?: string
    namespace?: string
    resourceVersion?: string
    uid?: string
    labels?: Record<string, string>
  }
  data?: Record<string, string>
}

/** Creates a KubeClient for the cluster, with a new session that uses the cluster's clock. */
export function clientOf(cluster: Cluster, options: SessionOptions = {}): KubeClient {
  const session = new FreshReadSession({ clock: cluster.clock, random: () => 0.5, ...options })
  return new KubeClient({ baseURL: BASE, session, fetch: (url, init) => cluster.fetch(new Request(url, init)) })
}
