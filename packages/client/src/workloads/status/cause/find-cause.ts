// Finds out why a pod, a claim or a workload is not ready, as a person would with `kubectl describe`. It collects the
// evidence, and then judges it. The README of `workloads/` has the flow.
import type { ResourceClient } from '../../../api/resource/resource-client.ts'
import type { KubeObject } from '../../../protocol/kube-types.ts'
import { BriefReads, type BriefReadsOptions } from './brief-reads.ts'
import { type Sources, collectEvidence, listEvents } from './collect.ts'
import type { Workload } from './current-pods.ts'
import { withoutOutput } from './evidence.ts'
import { type Verdict, judge } from './judge.ts'

type Resource = Pick<ResourceClient, 'apiVersion' | 'name'>

export interface Search extends Sources, BriefReadsOptions {
  /** Lets the text quote the output of a container, a hook or a probe. */
  readonly quotesOutput?: boolean
}

/** The search for a final error. It runs once, so it reads all Events that can add to the message. */
export const FINAL_SEARCH: Search = { seeks: 'failure', readEvents: listEvents, quotesOutput: true }

const WORKLOADS = ['apps/v1/deployments', 'apps/v1/statefulsets', 'apps/v1/daemonsets', 'batch/v1/jobs']

export function isPods({ apiVersion, name }: Resource): boolean {
  return apiVersion === 'v1' && name === 'pods'
}

export function isWorkloads({ apiVersion, name }: Resource): boolean {
  return WORKLOADS.includes(`${apiVersion}/${name}`)
}

/** Whether {@link findCause} can explain the objects of this resource. */
export function hasCauses(resource: Resource): boolean {
  const path = `${resource.apiVersion}/${resource.name}`
  return isWorkloads(resource) || ['v1/pods', 'v1/persistentvolumeclaims', 'apps/v1/replicasets'].includes(path)
}

/** Never rejects. If a list fails, the verdict rests on the other lists. */
export async function findCause(
  resource: Resource & Pick<ResourceClient, 'client'>,
  object: KubeObject,
  signal: AbortSignal | undefined,
  search: Search,
): Promise<Verdict> {
  const { uid, namespace } = object.metadata ?? {}
  const lacksSelector = resource.apiVersion !== 'v1' && !(object as Workload).spec?.selector
  if (!uid || !namespace || lacksSelector || !hasCauses(resource)) return { text: '' }
  const reads = new BriefReads(resource.client, namespace, signal, search)
  try {
    const evidence = await collectEvidence(resource.name, object, reads, search)
    const now = resource.client.session.options.clock.now()
    return judge(search.quotesOutput ? evidence : withoutOutput(evidence), now)
  } catch {
    // A malformed object must neither fail a wait, nor replace its error.
    return { text: '' }
  } finally {
    reads.end()
  }
}
