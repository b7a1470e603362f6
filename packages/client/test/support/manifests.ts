// Small manifests for the simulated cluster.
import type { KubeObject } from '../../src/index.ts'
import { shell } from './clusters/simulated-cluster.ts'
import { crd } from '../../../../test/support/objects.ts'

export { configMap, deployment } from '../../../../test/support/objects.ts'

type Manifest = KubeObject & { readonly spec?: object }

/** An object of {@link APP_CRD}. */
export const app = (name: string): Manifest => ({ apiVersion: 'example.com/v1', kind: 'App', metadata: { name } })

export const APP_CRD: Manifest = crd('App', { versions: [{ subresources: { status: {} } }] })

export function job(name: string, script: string, spec: object = {}): Manifest {
  const template = { spec: { restartPolicy: 'Never', containers: [shell('c', script)] } }
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec: { backoffLimit: 0, template, ...spec } }
}
