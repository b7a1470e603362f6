import { isDeepStrictEqual } from 'node:util'
import { controllerOf, matchSelector, type KubeClient } from '@freshread/client'
import type { ReplicaSet } from '@freshread/client/types'

/** These annotations keep their current values. All others are rolled back with the template. */
const BOOKKEEPING = /^(deployment\.kubernetes\.io\/|kubectl\.kubernetes\.io\/last-applied-configuration$)/
const revisionOf = (set: ReplicaSet) => Number(set.metadata?.annotations?.['deployment.kubernetes.io/revision'] ?? 0)

/** `kubectl rollout undo` for a Deployment. `revision` defaults to the previous one. */
export async function undoRollout(kube: KubeClient, namespace: string, name: string, revision = 0): Promise<void> {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace })
  const replicaSets = kube.resource('apps/v1', 'replicasets', { namespace })
  const { metadata, spec } = await deployments.get(name)
  if (spec?.paused) throw new Error(`Deployment ${name} is paused: resume it before the rollback`)
  const { items } = await replicaSets.list({ labelSelector: matchSelector(spec?.selector) }).all()
  const history = items.filter((set) => controllerOf(set)?.uid === metadata.uid)
  history.sort((a, b) => revisionOf(b) - revisionOf(a))
  for (const set of history) delete set.spec?.template?.metadata?.labels?.['pod-template-hash']
  // Compare the templates, because the current one may have no ReplicaSet yet.
  const isCurrent = (set: ReplicaSet) => isDeepStrictEqual(set.spec?.template, spec?.template)
  const target = history.find((set) => (revision === 0 ? !isCurrent(set) : revisionOf(set) === revision))
  const template = target?.spec?.template
  if (!template) throw new Error(`Deployment ${name} has no revision ${revision === 0 ? 'to return to' : revision}`)
  if (isCurrent(target)) return
  const kept = Object.entries(metadata.annotations ?? {}).filter(([key]) => BOOKKEEPING.test(key))
  const restored = Object.entries(target.metadata.annotations ?? {}).filter(([key]) => !BOOKKEEPING.test(key))
  const patch = [
    // The tests fail with 422 if someone else has recreated the Deployment or changed its template meanwhile.
    { op: 'test', path: '/metadata/uid', value: metadata.uid },
    { op: 'test', path: '/spec/template', value: spec?.template },
    { op: 'replace', path: '/spec/template', value: template },
    { op: 'replace', path: '/metadata/annotations', value: Object.fromEntries([...kept, ...restored]) },
  ] as const
  await deployments.patch(name, patch, 'json')
}
