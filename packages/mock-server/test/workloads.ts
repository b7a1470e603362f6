import { Informer, type KubeObject, type ResourceClient } from '@freshread/client'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { onTestFinished } from 'vitest'

interface Template {
  metadata?: object
  spec: object
}

export function podTemplate(app: string, image = 'v1'): Template {
  return { metadata: { labels: { app } }, spec: { containers: [{ name: 'main', image }] } }
}

/** A Deployment, ReplicaSet, StatefulSet or DaemonSet. */
export function workload(name: string, spec: object = {}): object {
  return {
    metadata: { name },
    spec: { selector: { matchLabels: { app: name } }, template: podTemplate(name), ...spec },
  }
}

export function jobSpec(script: string, spec: object = {}): { template: Template } {
  const containers = [{ name: 'main', image: 'busybox', command: ['sh', '-c', script] }]
  return { template: { spec: { restartPolicy: 'Never', containers } }, ...spec }
}

/** Lets controllers work when `settled()` cannot resolve, as with a frozen cache. */
export async function runTasks(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await yieldMacrotask()
}

/** Calls `observe` with every state that the collection goes through. */
export async function observeStates<T extends KubeObject>(
  resource: ResourceClient<T>,
  observe: (objects: T[]) => void,
): Promise<void> {
  const informer = new Informer(resource)
  onTestFinished(() => informer.stop())
  await informer
    .on('error', () => {})
    .start()
    .whenSynced()
  const report = () => observe(informer.store.list())
  informer.on('add', report).on('update', report).on('delete', report)
}
