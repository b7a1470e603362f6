import type { KubeObject } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import { createKubeServer } from '../../../server/kube-server.ts'
import { eventFromStorage, eventToStorage } from './event.ts'
import { autoscalerFromV2, autoscalerToV2 } from './horizontal-pod-autoscaler.ts'

const scaleTargetRef = { kind: 'Deployment', name: 'd', apiVersion: 'apps/v1' }
const metric = { name: 'q', selector: { matchLabels: { a: 'b' } } }

function v2(metrics: readonly object[], more: object = {}): KubeObject {
  return {
    kind: 'HorizontalPodAutoscaler',
    apiVersion: 'autoscaling/v2',
    metadata: { name: 'a', annotations: { mine: 'yes' } },
    spec: { maxReplicas: 3, scaleTargetRef, metrics, ...more },
    status: { currentReplicas: 0, desiredReplicas: 0 },
  }
}

describe('autoscaler conversion', () => {
  it('converts the CPU utilization metric to a v1 field', () => {
    const cpu = { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }
    const v1 = autoscalerFromV2(v2([cpu]))
    expect(v1['spec']).toEqual({ maxReplicas: 3, scaleTargetRef, targetCPUUtilizationPercentage: 50 })
    expect(v1.metadata.annotations).toEqual({ mine: 'yes' })
    expect(autoscalerToV2(v1)).toEqual(v2([cpu]))
  })

  it.each<[string, object]>([
    ['Pods', { type: 'Pods', pods: { metric, target: { type: 'AverageValue', averageValue: '2' } } }],
    [
      'Object',
      { type: 'Object', object: { describedObject: scaleTargetRef, metric, target: { type: 'Value', value: '5' } } },
    ],
    [
      'Object by average',
      {
        type: 'Object',
        object: { describedObject: scaleTargetRef, metric, target: { type: 'AverageValue', averageValue: '5' } },
      },
    ],
    ['External', { type: 'External', external: { metric, target: { type: 'Value', value: '5' } } }],
    [
      'Resource',
      { type: 'Resource', resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '1Gi' } } },
    ],
    [
      'ContainerResource',
      {
        type: 'ContainerResource',
        containerResource: { name: 'cpu', container: 'c', target: { type: 'Utilization', averageUtilization: 9 } },
      },
    ],
  ])('round-trips %s metrics through annotations', (_, given) => {
    const v1 = autoscalerFromV2(v2([given]))
    expect(Object.keys(v1.metadata.annotations ?? {})).toContain('autoscaling.alpha.kubernetes.io/metrics')
    expect(autoscalerToV2(v1)).toEqual(v2([given]))
  })

  it("writes behavior with Go's field names", () => {
    const behavior = {
      scaleUp: { stabilizationWindowSeconds: 0, policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }] },
    }
    const cpu = { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }
    const v1 = autoscalerFromV2(v2([cpu], { behavior }))
    expect(v1.metadata.annotations?.['autoscaling.alpha.kubernetes.io/behavior']).toBe(
      '{"ScaleUp":{"StabilizationWindowSeconds":0,"SelectPolicy":null,"Policies":[{"Type":"Pods","Value":4,"PeriodSeconds":15}],"Tolerance":null},"ScaleDown":null}',
    )
    expect(autoscalerToV2(v1)).toEqual(v2([cpu], { behavior }))
  })
})

it.each([autoscalerToV2, autoscalerFromV2, eventToStorage, eventFromStorage])(
  '%o accepts a partial object',
  (convert) => {
    for (const part of [
      {},
      { metadata: {} },
      { spec: {} },
      { status: {} },
      { metadata: null, spec: null, status: null },
    ])
      expect(convert(part as KubeObject).apiVersion).toMatch(/v[12]$/)
  },
)

it('an autoscaler with a label is applied in v1 and then in v2', async () => {
  await using kube = createKubeServer()
  const apply = (version: string, fieldManager: string) =>
    kube.fetch(
      `/apis/autoscaling/${version}/namespaces/default/horizontalpodautoscalers/a?fieldManager=${fieldManager}`,
      {
        method: 'PATCH',
        headers: { 'content-type': 'application/apply-patch+yaml' },
        body: JSON.stringify({
          apiVersion: `autoscaling/${version}`,
          kind: 'HorizontalPodAutoscaler',
          metadata: { name: 'a', labels: { app: 'a' } },
          spec: { scaleTargetRef, maxReplicas: 3 },
        }),
      },
    )
  expect((await apply('v1', 'test')).status).toBe(201)
  expect((await apply('v2', 'test')).status).toBe(200)
  expect((await apply('v1', 'other')).status).toBe(200)
})
