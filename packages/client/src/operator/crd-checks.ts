// Compares the resources that an operator defines with their CRDs in the cluster.
//
// The API server refuses a CRD that drops a stored version, but the Deployment beside it is applied all the same. Its new
// replicas cannot convert the old objects. They stay unready, which stops the rollout and keeps the old replicas serving.
import type { KubeClient } from '../api/kube-client.ts'
import { isNotFound, isRefusal } from '../api/kube-error.ts'
import type { CustomResourceDefinition } from '../api/types/objects.generated.ts'
import type { Problem } from '../controller/supervision.ts'
import { delay } from '../lib/clock.ts'
import { messageOf } from '../lib/platform.ts'
import { type UsedResource, resourcesUsedBy } from '../lib/resource-uses.ts'
import type { OperatorSettings } from './options.ts'
import { withOwnSession } from './own-session.ts'

const TIMEOUT_MS = 5000
const RECHECK_MS = 5000

interface Version {
  readonly served?: boolean
  readonly toStorage?: unknown
}

export class CrdChecks {
  readonly #settings: OperatorSettings
  readonly #kube: KubeClient
  readonly #shutdown: AbortSignal
  readonly #started = new Set<string>()
  /** By the name of the CRD. */
  readonly #problems = new Map<string, string>()

  constructor(settings: OperatorSettings, kube: KubeClient, shutdown: AbortSignal) {
    this.#settings = settings
    this.#kube = kube
    this.#shutdown = shutdown
  }

  /** Checks the resources that have come into use since the last call. */
  start(): void {
    for (const user of [...(this.#settings.webhooks ?? []), this.#kube]) {
      for (const [name, resource] of resourcesUsedBy(user)) {
        if (this.#started.has(name)) continue
        this.#started.add(name)
        this.#problems.set(name, `the CRD ${name} has not been checked yet`)
        void this.#check(name, resource).finally(() => this.#problems.delete(name))
      }
    }
  }

  problems(): Problem[] {
    return Array.from(this.#problems.values(), (message) => ({ message, fails: ['readyz'] }))
  }

  async #check(name: string, resource: UsedResource): Promise<void> {
    const { clock, warn } = this.#kube.session.options
    const crds = withOwnSession(this.#kube).resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
    const read = (): Promise<CustomResourceDefinition> =>
      crds.get(name, { signal: this.#shutdown, timeoutMs: TIMEOUT_MS })
    let crd: CustomResourceDefinition
    try {
      crd = await read()
    } catch (error) {
      // The permission is optional, and a controller reports a missing CRD itself.
      if (this.#shutdown.aborted || isRefusal(error) || isNotFound(error)) return
      return warn(`FreshRead: cannot check the stored versions of ${name}: ${messageOf(error)}`)
    }
    for (const message of storedVersionWarnings(crd, resource)) warn(`FreshRead: ${message}`)

    let problem = this.#missingConversion(crd, resource)
    if (problem) warn(`FreshRead: ${problem}, so this replica is not ready until the CRD changes`)
    while (problem && !this.#shutdown.aborted) {
      this.#problems.set(name, problem)
      await delay(clock, RECHECK_MS, this.#shutdown).catch(() => {})
      // After a failed request, the problem stays in the probe's response.
      crd = await read().catch(() => crd)
      problem = this.#missingConversion(crd, resource)
    }
  }

  /** Describes the conversions that the API server would request from this operator in vain. */
  #missingConversion(
    { metadata, spec, status }: CustomResourceDefinition,
    { versions }: UsedResource,
  ): string | undefined {
    const { name, path = '' } = spec.conversion?.webhook?.clientConfig?.service ?? {}
    const isOurs = name === this.#settings.name || this.#settings.webhookServer?.webhooks.has(path)
    const served = spec.versions.filter((version) => version.served).map((version) => version.name)
    const inUse = [...new Set([...(status?.storedVersions ?? []), ...served])]
    // A webhook at another path is not that of defineResource.
    if (!isOurs || path !== `/convert/${metadata?.name}` || inUse.length < 2) return undefined
    const hasFunctions = Object.values<Version>(versions).some(({ toStorage }) => toStorage)
    if (hasFunctions && inUse.every((version) => Object.hasOwn(versions, version))) return undefined
    return `the CRD ${metadata?.name} needs conversions between ${inUse.join(' and ')}, which defineResource lacks`
  }
}

function storedVersionWarnings({ metadata, status }: CustomResourceDefinition, { versions }: UsedResource): string[] {
  const stored = status?.storedVersions ?? []
  return stored.flatMap((name) => {
    const version: Version | undefined = Object.hasOwn(versions, name) ? versions[name] : undefined
    const fact = `${metadata?.name} may still have objects stored as ${name}`
    const remedy = `Restore ${name} with its schema and conversion functions, and run migrateStorage() before you remove it`
    if (!version) return [`${fact}, which defineResource lacks. ${remedy}`]
    if (version.served !== false || version.toStorage || stored.length === 1) return []
    return [`${fact}, which has no conversion functions, so they may be read without their fields. ${remedy}`]
  })
}
