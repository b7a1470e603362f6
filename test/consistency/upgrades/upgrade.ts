import { execFile } from 'node:child_process'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { OperatorManifest } from '@freshread/client/extension'
import { Writer } from '../../../examples/upgrades/writer.ts'
import { Cluster, webhookPortOf } from '../cronjob/cluster.ts'
import { bundle } from '../operator/guide.ts'
import type { Pod } from '../operator/pod.ts'
import { waitFor } from '../operator/wait-for.ts'
import type { ReleaseName } from './releases.ts'

/** The simulated delay before cert-manager injects the CA into a new webhook entry. */
const INJECTION_LAG_MS = 500
/** The API server applies a change to a CRD or a webhook configuration shortly after it has stored it. */
const PROPAGATION_MS = 2000

/** Rolls out successive releases of an operator while clients write its resources. */
export class Upgrade {
  readonly cluster: Cluster = new Cluster('volumes')
  readonly writers: readonly Writer[] = ['a', 'b', 'c'].map((name) => this.#writer(name))
  /** A client that writes only when a step calls it. */
  readonly idleWriter: Writer = this.#writer('idle')
  /** Each writer adopts these settings before its next round of writes. */
  settings: Pick<Writer, 'version' | 'hasTier'> = { version: 'v1', hasTier: false }
  #program = ''

  /** @param from a checkout of FreshRead for the first release */
  async install(from: string | undefined): Promise<void> {
    this.#build(from)
    await this.cluster.start(await this.#manifests('first'))
    for (const slot of [0, 1]) await this.#untilCalled(this.startPod('first', { slot }))
    if (from) this.#build()
  }

  /** Bundles the operator that later pods run. It uses the FreshRead in `checkout`, or this repository's by default. */
  #build(checkout?: string): void {
    const aliases = ['extension', 'node'].map(
      (entry) => `--alias:@freshread/client/${entry}=${resolve(checkout ?? '', `packages/client/src/${entry}.ts`)}`,
    )
    this.#program = join(this.cluster.folder, checkout ? 'earlier.mjs' : 'volumes.mjs')
    const flags = ['--conditions=@freshread/source', ...(checkout ? aliases : [])].join(' ')
    bundle(join(import.meta.dirname, 'program.ts'), this.#program, flags)
  }

  /** Applies a release's manifests, and returns the server's refusals. */
  async apply(release: ReleaseName): Promise<string[]> {
    const refusals = await this.cluster.apply(await this.#manifests(release))
    await sleep(INJECTION_LAG_MS)
    await this.cluster.certManager.inject()
    await sleep(PROPAGATION_MS)
    return refusals
  }

  /** Replaces one pod at a time, as a Deployment does. */
  async replacePods(release: ReleaseName): Promise<void> {
    const oldPods = [...this.cluster.pods]
    for (const old of oldPods) {
      await this.#untilCalled(this.startPod(release))
      await this.cluster.stopPod(old, 'SIGTERM')
    }
  }

  startPod(release: ReleaseName, options: { readonly slot?: number; readonly isReady?: boolean } = {}): Pod {
    const { slot = this.#freeSlot(), isReady = true } = options
    return this.cluster.startPod(slot, this.#program, { RELEASE: release, READY: String(isReady) })
  }

  /**
   * Runs `action` under continuous writes, and returns the number of requests. Throws if a valid write fails, an
   * invalid write succeeds, or a stored value changes unexpectedly.
   */
  async underWrites(action: () => Promise<void>): Promise<number> {
    const count = (): number => this.writers.reduce((sum, { requests }) => sum + requests, 0)
    const before = count()
    const finished = new AbortController()
    const writing = this.writers.map(async (writer) => {
      while (!finished.signal.aborted) await Object.assign(writer, this.settings).write()
    })
    await Promise.all([...writing, action().finally(() => finished.abort())])
    for (const writer of [...this.writers, this.idleWriter]) await Object.assign(writer, this.settings).checkAll()
    return count() - before
  }

  async #manifests(RELEASE: ReleaseName): Promise<OperatorManifest[]> {
    const { stdout } = await promisify(execFile)(process.execPath, [this.#program, '--manifests'], { env: { RELEASE } })
    return JSON.parse(stdout) as OperatorManifest[]
  }

  #freeSlot(): number {
    return [0, 1, 2].find((slot) => ![...this.cluster.pods].some((pod) => pod.slot === slot))!
  }

  async #untilCalled(pod: Pod): Promise<void> {
    await waitFor(`The endpoint of ${pod.name}`, async () => {
      return (await pod.isReady()) && this.cluster.proxy.endpoints.has(webhookPortOf(pod))
    })
  }

  #writer(name: string): Writer {
    return new Writer(name, (path, init) => fetch(this.cluster.server.base + path, init))
  }
}
