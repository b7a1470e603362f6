// Small manifests for the simulated cluster.
import type { KubeObject } from '../../src/index.ts'
import { shell } from './clusters/simulated-cluster.ts'

type Manifest = KubeObject & { readonly spec?: object }

export const configMap = (name: string): Manifest => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })

/** An object of {@link APP_CRD}. */
export const app = (name: string): Manifest => ({ apiVersion: 'example.com/v1', kind: 'App', metadata: { name } })

export const APP_CRD: Manifest = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'apps.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'App', plural: 'apps' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
}

export function deployment(name: string, image = 'web', spec: object = {}): Manifest {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image }] } }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  }
}

export function job(name: string, script: string, spec: object = {}): Manifest {
  const template = { spec: { restartPolicy: 'Never', containers: [shell('c', script)] } }
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec: { backoffLimit: 0, template, ...spec } }
}
