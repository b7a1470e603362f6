import { isDeepStrictEqual } from 'node:util'
import { controllerOf, matchSelector, type KubeClient } from '@freshread/client'
import type { ReplicaSet } from '@freshread/client/types'

/** These annotations keep their current values. All others are rolled back with the template. */
const BOOKKEEPING = /^(deployment\.kubernetes\.io\/|kubectl\.kubernetes\.io\/last-applied-configuration$)/
const revisionOf = (set: ReplicaSet) => Number(set.metadata?.annotations?.['deployment.kubernetes.io/revision'] ?? 0)

/** `kubectl rollout undo` for a Deployment. `revision` defaults to the previous one. */
export async function undoRollout(kube: KubeClient, namespace: string, name: string, revision?: number): Promise<void> {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace })
  const replicaSets = kube.resource('apps/v1', 'replicasets', { namespace })
  const { metadata, spec } = await deployments.get(name)
  if (spec?.paused) throw new Error(`Deployment ${name} is paused: resume it before the rollback`)
  const { items } = await replicaSets.list({ labelSelector: matchSelector(spec?.selector) }).all()
  const history = items.filter((set) => controllerOf(set)?.uid === metadata?.uid)
  history.sort((a, b) => revisionOf(b) - revisionOf(a))
  const target = revision ? history.find((set) => revisionOf(set) === revision) : history[1]
  const template = target?.spec?.template
  if (!template) throw new Error(`Deployment ${name} has no revision ${revision || 'before the current one'}`)
  delete template.metadata?.labels?.['pod-template-hash']
  if (isDeepStrictEqual(template, spec?.template)) return
  const kept = Object.entries(metadata?.annotations ?? {}).filter(([key]) => BOOKKEEPING.test(key))
  const restored = Object.entries(target.metadata?.annotations ?? {}).filter(([key]) => !BOOKKEEPING.test(key))
  const fields = { '/spec/template': template, '/metadata/annotations': Object.fromEntries([...kept, ...restored]) }
  const patch = Object.entries(fields).map(([path, value]) => ({ op: 'replace' as const, path, value }))
  await deployments.patch(name, patch, 'json')
}
