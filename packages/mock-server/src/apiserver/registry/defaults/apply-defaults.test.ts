import type { KubeObject } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import { decodeObject } from '../../../lib/go/decode-object.ts'
import { builtInResources } from '../catalogue.ts'

const resources = builtInResources()

function defaulted(group: string, kind: string, object: object): KubeObject {
  const { schema, strategy } = resources.find((resource) => resource.group === group && resource.kind === kind)!
  const decoded = decodeObject(object, schema, { mode: 'Ignore' }).object
  strategy.defaultRequest?.(decoded)
  return decoded
}

describe('applyDefaults', () => {
  it('sets the default fields of a Pod and its containers', () => {
    const { spec } = defaulted('', 'Pod', {
      spec: { containers: [{ name: 'a', image: 'nginx', ports: [{ containerPort: 80 }] }] },
    }) as unknown as { spec: object }
    expect(spec).toMatchObject({
      restartPolicy: 'Always',
      dnsPolicy: 'ClusterFirst',
      terminationGracePeriodSeconds: 30,
      schedulerName: 'default-scheduler',
      securityContext: {},
      enableServiceLinks: true,
      containers: [
        {
          imagePullPolicy: 'Always',
          terminationMessagePath: '/dev/termination-log',
          ports: [{ containerPort: 80, protocol: 'TCP' }],
        },
      ],
    })
  })

  it('defaults missing requests to the limits', () => {
    const { spec } = defaulted('', 'Pod', {
      spec: { containers: [{ name: 'a', resources: { limits: { cpu: '1' } } }] },
    }) as unknown as {
      spec: { containers: [{ resources: object }] }
    }
    expect(spec.containers[0].resources).toEqual({ limits: { cpu: '1' }, requests: { cpu: '1' } })
  })

  it.each<[string, string, object]>([
    ['apps', 'Deployment', { spec: { template: { spec: { containers: [{ name: 'a' }] } } } }],
    ['apps', 'StatefulSet', { spec: { volumeClaimTemplates: [{ spec: {} }], template: { spec: {} } } }],
    ['batch', 'CronJob', { spec: { schedule: '@daily' } }],
    ['', 'Service', { spec: { ports: [{ port: 80 }], type: 'LoadBalancer' } }],
    ['networking.k8s.io', 'NetworkPolicy', { spec: { podSelector: {}, egress: [{}] } }],
    ['', 'LimitRange', { spec: { limits: [{ type: 'Container', max: { cpu: '1' } }] } }],
  ])('is idempotent for %s %s', (group, kind, object) => {
    const once = defaulted(group, kind, object)
    expect(defaulted(group, kind, once)).toEqual(once)
  })
})
