// The objects, user actions and checks that several programs share. Everything is in the namespace `default`.
import assert from 'node:assert/strict'
import type { KubeObject, ObjectMeta, StatusCondition } from '@freshread/client'
import type { Cluster, Manifest, Program, Resource } from './program.ts'
import { crd } from '../../support/objects.ts'

export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
export const SECRETS = '/api/v1/namespaces/default/secrets'
export const WIDGETS = '/apis/example.com/v1/namespaces/default/widgets'

export interface Named extends KubeObject {
  metadata: ObjectMeta & { name: string }
}

/** A ConfigMap or a Secret. */
export interface Data extends Named {
  data?: Record<string, string>
}

export interface Widget extends Named {
  spec: { color: string; replicas: number }
  status?: { color?: string; volume?: string; lastSeen?: string; conditions?: StatusCondition[] }
}

const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }

export const widgetCrd = crd('Widget', { versions: [{ subresources: { status: {} }, schema }] })

export function widget(name: string, color: string = 'red'): Widget & Manifest {
  const metadata = { name, namespace: 'default' }
  return { apiVersion: 'example.com/v1', kind: 'Widget', metadata, spec: { color, replicas: 2 } }
}

/** A ConfigMap with the label `app=theme`. */
export function theme(name: string, color: string = 'red'): Data & Manifest {
  const metadata = { name, namespace: 'default', labels: { app: 'theme' } }
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { color } }
}

/** The ConfigMap that lists the color of each Widget. */
export function inventoryOf(widgets: Iterable<Widget>): Data & Manifest {
  const data = Object.fromEntries([...widgets].map(({ metadata, spec }) => [metadata.name, spec.color]))
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'inventory', namespace: 'default' }, data }
}

export const oneWidget: Program['setup'] = (cluster) => cluster.load([widgetCrd, widget('a')])
export const oneTheme: Program['setup'] = (cluster) => cluster.load([theme('a')])

/** Sends a user's request. The object may be gone, because actions run in any order. */
export async function userRequest(cluster: Cluster, method: string, path: string, body: object = {}): Promise<void> {
  const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' }
  const response = await cluster.fetch(path, { method, headers, body: JSON.stringify(body) })
  const text = await response.text()
  assert.ok(response.ok || response.status === 404, `${method} ${path}: ${text}`)
}

type Actions = NonNullable<Program['others']>

export const userEditsWidgets: Actions = {
  'a user repaints a Widget': (cluster) => userRequest(cluster, 'PATCH', `${WIDGETS}/a`, { spec: { color: 'blue' } }),
  'a user adds a Widget': (cluster) => userRequest(cluster, 'POST', WIDGETS, widget('b', 'green')),
}

export const userDeletesWidget: Actions = {
  'a user deletes a Widget': (cluster) => userRequest(cluster, 'DELETE', `${WIDGETS}/a`),
}

export const userScalesWidget: Actions = {
  'a user scales a Widget down': (cluster) => userRequest(cluster, 'PATCH', `${WIDGETS}/a`, { spec: { replicas: 1 } }),
}

export const userEditsThemes: Actions = {
  'a user edits a theme': (cluster) => userRequest(cluster, 'PATCH', `${CONFIG_MAPS}/a`, { data: { color: 'blue' } }),
  'a user adds a theme': (cluster) => userRequest(cluster, 'POST', CONFIG_MAPS, theme('b', 'green')),
  'a user deletes a theme': (cluster) => userRequest(cluster, 'DELETE', `${CONFIG_MAPS}/a`),
}

export async function stored<T extends Named = Data>(cluster: Cluster, resource: Resource): Promise<T[]> {
  return (await cluster.dump(resource)).filter(({ metadata }) => metadata?.namespace === 'default') as T[]
}

export const storedWidgets = (cluster: Cluster): Promise<Widget[]> => stored<Widget>(cluster, 'widgets')

export async function storedConfigMap(cluster: Cluster, name: string): Promise<Data | undefined> {
  return (await stored(cluster, 'configmaps')).find(({ metadata }) => metadata.name === name)
}

export async function themesAreLabelled(cluster: Cluster): Promise<void> {
  for (const { metadata, data } of await stored(cluster, 'configmaps')) {
    assert.equal(metadata.labels?.['color'], data?.['color'], `The label of ${metadata.name} is outdated`)
  }
}

export async function statusesAreCurrent(cluster: Cluster): Promise<void> {
  for (const { metadata, spec, status } of await storedWidgets(cluster)) {
    assert.equal(status?.color, spec.color, `The status of ${metadata.name} is outdated`)
  }
}

export async function inventoryIsCurrent(cluster: Cluster): Promise<void> {
  const inventory = await storedConfigMap(cluster, 'inventory')
  assert.deepEqual({ ...inventory?.data }, inventoryOf(await storedWidgets(cluster)).data)
}

/** Checks for programs that keep one ConfigMap for each replica of the only Widget. */
export const replicaChecks: Pick<Program, 'always' | 'eventually'> = {
  async always(cluster) {
    assert.ok((await stored(cluster, 'configmaps')).length <= widget('a').spec.replicas, 'A replica was created twice')
  },
  async eventually(cluster) {
    const [only] = await storedWidgets(cluster)
    assert.equal((await stored(cluster, 'configmaps')).length, only?.spec.replicas)
  },
}
