// The objects that each case starts with.
import type { KubeObject } from '@freshread/client'
import type { Deployment, Secret, Service } from '@freshread/client/types'
import { crd } from '../../../test/support/objects.ts'

export interface Pipeline extends KubeObject {
  spec: {
    runId: bigint | number
    schedule: string
    steps: { name: string; run: string }[]
    rules: { branch: string }[]
    notify?: { channel: string; onSuccess?: boolean }
  }
  status?: { lastRun: string }
}

/** It has no status subresource, so an update also writes the status. */
export const PIPELINE_CRD: ReturnType<typeof crd> = crd('Pipeline')

const labels = { app: 'web', tier: 'front' }

export const DEPLOYMENT: Deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { labels, finalizers: ['example.com/backup'] },
  spec: {
    replicas: 2,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        initContainers: [
          { name: 'migrate', image: 'migrate:1' },
          { name: 'warm', image: 'warm:1' },
        ],
        containers: [
          {
            name: 'web',
            image: 'web:1',
            args: ['--port=80'],
            env: [
              { name: 'HOST', value: 'db' },
              { name: 'MODE', value: 'fast' },
              { name: 'DEBUG', value: '1' },
            ],
          },
          { name: 'proxy', image: 'proxy:1' },
        ],
        tolerations: [{ key: 'spot', operator: 'Exists' }],
        volumes: [{ name: 'cache', emptyDir: {} }],
      },
    },
  },
}

export const SECRET: Secret = {
  apiVersion: 'v1',
  kind: 'Secret',
  data: { user: btoa('admin'), password: btoa('first') },
}

export const SERVICE: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  spec: {
    selector: labels,
    ports: [
      { name: 'http', port: 80 },
      { name: 'admin', port: 81 },
    ],
  },
}

export const PIPELINE: Pipeline = {
  apiVersion: 'example.com/v1',
  kind: 'Pipeline',
  spec: {
    runId: 9007199254740993n,
    schedule: 'daily',
    steps: [
      { name: 'build', run: 'make' },
      { name: 'test', run: 'make test' },
    ],
    rules: [{ branch: 'main' }],
    notify: { channel: 'ci' },
  },
}
