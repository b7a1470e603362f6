import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** A request whose result ends up in storage. */
export interface Write {
  readonly method: string
  readonly path: string
  readonly body?: unknown
  readonly contentType?: string
}

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
const widgetCrd = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [{ name: 'v1', served: true, storage: true, schema, subresources: { status: {} } }],
  },
}

/**
 * Returns writes that create every built-in kind with a `-stored` recording. Further writes add a custom resource with
 * a status, an applied object and a terminating object.
 */
export function workload(): Write[] {
  const widgets = '/apis/example.com/v1/namespaces/default/widgets'
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, spec: { ratio: 0.5 } }
  const applied = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'applied' }, data: { text: '<ü> & 🙂\n' } }
  return [
    ...recordedCreates(),
    { method: 'POST', path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', body: widgetCrd },
    { method: 'POST', path: widgets, body: widget },
    {
      method: 'PATCH',
      path: `${widgets}/a/status`,
      body: { status: { ready: true } },
      contentType: 'application/merge-patch+json',
    },
    {
      method: 'PATCH',
      path: `${CONFIG_MAPS}/applied?fieldManager=owner`,
      body: applied,
      contentType: 'application/apply-patch+yaml',
    },
    {
      method: 'POST',
      path: CONFIG_MAPS,
      body: { metadata: { name: 'terminating', finalizers: ['example.com/hold'] } },
    },
    { method: 'DELETE', path: `${CONFIG_MAPS}/terminating` },
  ]
}

function recordedCreates(): Write[] {
  return globSync(join(import.meta.dirname, '../../conformance/recordings/kinds/*-stored.json'))
    .sort()
    .flatMap((file) => (JSON.parse(readFileSync(file, 'utf8')) as { steps: (Write & { id: string })[] }).steps)
    .filter(({ id }) => id.startsWith('ns-') || id === 'create-smallest' || id === 'create-full')
}
