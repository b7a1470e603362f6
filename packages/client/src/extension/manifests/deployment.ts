import { webhookPathsVariable } from '../../registries/registered-webhooks.ts'
import type { Container, PodSpec } from '../../types.ts'
import { type OperatorManifest, labelsOf, namespacedMetadata } from './manifest.ts'
import { type OperatorManifestsOptions, usesWebhooks } from './options.ts'
import { WEBHOOK_PORT_NAME, secretNameOf } from './service.ts'

const PROBE_PORT = 8080
// The defaults of runOperator's option `webhookServer`.
const WEBHOOK_PORT = 9443
const CERTIFICATE_FOLDER = '/tmp/k8s-webhook-server/serving-certs'

export function deploymentOf(operator: OperatorManifestsOptions): OperatorManifest {
  const container = containerOf(operator.image)
  const pod: PodSpec = {
    serviceAccountName: operator.name,
    securityContext: { runAsNonRoot: true, runAsUser: 65_532, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [container],
  }
  if (usesWebhooks(operator)) {
    container.ports.push({ name: WEBHOOK_PORT_NAME, containerPort: WEBHOOK_PORT })
    container.volumeMounts = [{ name: 'certificate', mountPath: CERTIFICATE_FOLDER, readOnly: true }]
    pod.volumes = [{ name: 'certificate', secret: { secretName: secretNameOf(operator) } }]
  }
  const paths = (operator.webhooks ?? []).flatMap(({ path, registration }) =>
    registration.type === 'conversion' ? [] : path,
  )
  if (paths.length > 0) container.env.push(webhookPathsVariable(paths))
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: namespacedMetadata(operator),
    spec: {
      replicas: 2,
      selector: { matchLabels: labelsOf(operator) },
      template: { metadata: { labels: labelsOf(operator) }, spec: pod },
    },
  }
}

function containerOf(image: string): Container & Required<Pick<Container, 'ports' | 'env'>> {
  return {
    name: 'operator',
    image,
    ports: [{ name: 'http', containerPort: PROBE_PORT }],
    // Keeps the heap within the memory limit.
    env: [{ name: 'NODE_OPTIONS', value: '--max-semi-space-size=4 --max-old-space-size=192' }],
    livenessProbe: { httpGet: { path: '/livez', port: 'http' }, timeoutSeconds: 5, failureThreshold: 6 },
    readinessProbe: { httpGet: { path: '/readyz', port: 'http' }, timeoutSeconds: 5 },
    resources: { requests: { cpu: '100m', memory: '160Mi' }, limits: { memory: '320Mi' } },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
  }
}
