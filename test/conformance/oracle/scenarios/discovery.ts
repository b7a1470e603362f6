import type { Scenario } from '../../engine/scenario.ts'
import { get } from '../../engine/steps.ts'

export default [
  {
    name: 'discovery',
    steps: [
      get('api', '/api'),
      get('apis', '/apis'),
      get('v1', '/api/v1'),
      get('apps', '/apis/apps'),
      get('apps-v1', '/apis/apps/v1'),
      get('batch-v1', '/apis/batch/v1'),
      get('missing', '/apis/apps/v9'),
      get('version', '/version'),
      get('root', '/'),
      get('aggregated-api', '/api', {
        headers: { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' },
      }),
      get('aggregated-apis', '/apis', {
        headers: { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' },
      }),
      get('openapi-v3', '/openapi/v3'),
    ],
  },
  {
    name: 'health',
    steps: [
      get('healthz', '/healthz'),
      get('livez', '/livez'),
      get('readyz', '/readyz'),
      get('ping', '/livez/ping'),
      get('unknown', '/nope'),
      get('slash', '/api/v1/'),
      get('double', '/api//v1/namespaces/default'),
      get('trailing', '/api/v1/namespaces/default/'),
    ],
  },
] satisfies Scenario[]
