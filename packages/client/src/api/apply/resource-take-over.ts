import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ResourceClient, TakeOver } from '../resource/resource-client.ts'
import { type ManifestClient, createContext } from './manifest-context.ts'
import { applyObject } from './take-over.ts'

/** Runs the takeover of `kube.apply()` for one object of a resource client. */
export function takeOverObject(
  resource: ResourceClient,
  object: KubeObject,
  options: Parameters<TakeOver>[2],
): Promise<KubeObject> {
  // The server rejects an unknown field in an apply, whatever `fieldValidation` says.
  const { fieldManager, force, dryRun, takeOverFrom, fieldValidation: _, ...call } = options
  const context = createContext('apply', resource.client as ManifestClient, call, resource.namespace)
  return applyObject(context, resource, object, { fieldManager, force, dryRun, takeOver: true, takeOverFrom })
}
