// Two real replicas on one etcd. The scenarios interrupt `primary`, and observe the storage through `standby`.
import { KubeClient } from '@freshread/client'
import { RealServer, defaultPort } from '../../support/real-server/real-server.ts'
import { type Balancer, startBalancer } from './balancer.ts'
import type { ConfigMap } from './clients.ts'

export const PORTS = {
  standby: defaultPort,
  primary: defaultPort + 10,
  etcdRelay: defaultPort + 20,
  gateway: defaultPort + 21,
  webhook: defaultPort + 22,
} as const

export interface Certificate {
  readonly cert: string
  readonly key: string
}

/** Unlike an administrator, this user depends on RBAC, whose caches are empty just after a start. */
export const USER = 'jane'
const BINDING = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: USER },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
  subjects: [{ kind: 'User', name: USER }],
}
/** The options of both servers. Without the flag, an open watch would delay a graceful stop by a minute. */
const REPLICA = { authorization: 'RBAC', flags: ['--shutdown-watch-termination-grace-period=1s'] } as const
const PARALLEL_CREATES = 16

export class Cluster {
  readonly standby: RealServer = new RealServer({ ...REPLICA, port: PORTS.standby })
  readonly primary: RealServer = new RealServer({
    ...REPLICA,
    port: PORTS.primary,
    etcdOf: { etcdBase: `http://127.0.0.1:${PORTS.etcdRelay}` },
  })
  readonly admin: KubeClient = new KubeClient({ baseURL: this.standby.base })
  readonly #maps = this.admin.resource('v1', 'configmaps', { namespace: 'default' })
  readonly #paused = new Set<number>()
  #etcdRelay: Balancer | undefined

  async start(): Promise<void> {
    await this.standby.start()
    await this.admin.apply(BINDING, { fieldManager: 'test' })
    this.#etcdRelay = await startBalancer(PORTS.etcdRelay, [this.standby.etcdBase])
    await this.primary.start()
  }

  async stop(): Promise<void> {
    // Resume first, because a paused process cannot handle SIGTERM.
    this.resume()
    await this.primary.stop()
    await this.#etcdRelay?.stop()
    await this.standby.stop()
  }

  /** A replica's certificate for 127.0.0.1, followed by its CA. The gateways and the webhook use it too. */
  get certificate(): Certificate {
    return this.standby.certificate
  }

  pause(name: 'primary' | 'etcd'): void {
    const pid = name === 'primary' ? this.primary.processIds()[0] : this.standby.processIds()[1]
    if (pid === undefined) throw new Error(`Cannot pause ${name}: it is not running`)
    this.#paused.add(pid)
    process.kill(pid, 'SIGSTOP')
  }

  resume(): void {
    for (const pid of this.#paused) {
      try {
        process.kill(pid, 'SIGCONT')
      } catch {
        // The process was killed while it was paused.
      }
    }
    this.#paused.clear()
  }

  /** Until {@link reconnectEtcd}, the primary stores writes but cannot respond to them. */
  dropEtcdResponses(): void {
    this.#etcdRelay!.dropResponses()
  }

  /**
   * Forces a new connection to etcd. Restarting the primary is not enough, because it reaches etcd through a proxy that
   * keeps the old connection open.
   */
  reconnectEtcd(): void {
    this.#etcdRelay!.disconnect()
  }

  async create(objects: readonly ConfigMap[]): Promise<void> {
    for (let start = 0; start < objects.length; start += PARALLEL_CREATES)
      await Promise.all(objects.slice(start, start + PARALLEL_CREATES).map((object) => this.#maps.create(object)))
  }

  async stored(): Promise<readonly ConfigMap[]> {
    return (await this.#maps.list({ consistent: true }).all()).items
  }

  /** Deletes the ConfigMaps in etcd itself, because a collection delete removes them one by one. */
  async clear(): Promise<void> {
    const prefix = '/registry/configmaps/default'
    const body = JSON.stringify({ key: btoa(`${prefix}/`), range_end: btoa(`${prefix}0`) })
    const response = await fetch(`${this.standby.etcdBase}/v3/kv/deleterange`, { method: 'POST', body })
    const text = await response.text()
    if (!response.ok) throw new Error(`etcd did not delete the ConfigMaps: ${text}`)
  }
}
