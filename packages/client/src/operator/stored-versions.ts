// Warns at start-up if objects are stored in a version that this release of the operator has dropped. Such a release
// can still be deployed: the API server rejects its CRD, but accepts its Deployment.
import type { KubeClient } from '../api/kube-client.ts'
import { isNotFound, isRefusal } from '../api/kube-error.ts'
import { OPTIONAL_READ } from '../api/transport/request/optional-read.ts'
import type { CustomResourceDefinition } from '../api/types/objects.generated.ts'
import { messageOf } from '../lib/platform.ts'
import { logWarning } from '../lib/warnings.ts'
import { type UsedResource, resourcesUsedBy } from '../registries/resource-uses.ts'
import { withOwnSession } from './own-session.ts'

const TIMEOUT_MS = 5000

interface Version {
  readonly served?: boolean
  readonly convert?: unknown
}

/** Compares each defined resource that the webhooks or the client use with its CRD. It only warns, and never rejects. */
export async function checkStoredVersions(
  kube: KubeClient,
  webhooks: readonly object[],
  signal: AbortSignal,
): Promise<void> {
  for (const [name, resource] of new Map([...webhooks, kube].flatMap((user) => [...resourcesUsedBy(user)]))) {
    try {
      const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${name}`
      const request = { method: 'GET', path, query: OPTIONAL_READ } as const
      const crd = await withOwnSession(kube).request<CustomResourceDefinition>(request, {
        signal,
        timeoutMs: TIMEOUT_MS,
      })
      for (const message of warningsFor(crd, resource)) logWarning(kube.session, 'stored version', message)
    } catch (error) {
      // Stay silent: permission to read the CRD is optional, and a controller reports a missing CRD itself.
      if (signal.aborted || isRefusal(error) || isNotFound(error)) continue
      logWarning(kube.session, 'stored version', `cannot check the stored versions of ${name}: ${messageOf(error)}`)
    }
  }
}

function warningsFor({ metadata, status }: CustomResourceDefinition, { versions }: UsedResource): string[] {
  const stored = status?.storedVersions ?? []
  return stored.flatMap((name) => {
    const version: Version | undefined = Object.hasOwn(versions, name) ? versions[name] : undefined
    const fact = `${metadata?.name} may still have objects stored as ${name}`
    const remedy = `Restore ${name} with its schema and conversion functions, and run migrateStorage() before you remove it`
    if (!version) return [`${fact}, which defineResource lacks. ${remedy}`]
    if (version.served !== false || version.convert || stored.length === 1) return []
    return [`${fact}, which has no conversion functions, so they may be read without their fields. ${remedy}`]
  })
}
