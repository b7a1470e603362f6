import type { Session } from '../session.ts'

/** One kind from each API group. The `kubectl explain` output for all their fields is compared by checksum. */
const KINDS = [
  'pods',
  'deployments',
  'localsubjectaccessreviews',
  'horizontalpodautoscalers',
  'cronjobs',
  'certificatesigningrequests',
  'networkpolicies',
  'poddisruptionbudgets',
  'rolebindings',
  'csinodes',
  'validatingadmissionpolicies',
  'customresourcedefinitions',
  'priorityclasses',
  'leases',
  'runtimeclasses',
  'endpointslices',
  'flowschemas',
  'resourceclaims',
  'apiservices',
]

export default {
  topic: 'explain',
  steps: [
    'kubectl explain pod.spec.containers.resources',
    'kubectl explain deployment.spec.strategy.rollingUpdate.maxSurge',
    'kubectl explain hpa.spec.behavior --recursive',
    'kubectl explain hpa --api-version=autoscaling/v1 --recursive',
    'kubectl explain job.spec.completionMode --output plaintext-openapiv2',
    'kubectl explain services.spec --output plaintext-openapiv2 --recursive',
    'kubectl explain configmaps.nothing',
    'kubectl explain nothings',
    ...KINDS.map((kind) => `kubectl explain ${kind} --recursive | cksum`),
  ],
} satisfies Session
