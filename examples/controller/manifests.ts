import type { ConfigMap, Deployment } from '@freshread/client/types'
import type { WebsiteV1 } from './crds.ts'

export const MANAGER = 'website-controller'

export function deploymentOf({ metadata: { name = '', namespace = '' } = {}, spec }: WebsiteV1): Deployment {
  const labels = { 'app.kubernetes.io/name': name, 'app.kubernetes.io/managed-by': MANAGER }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace, labels },
    spec: {
      replicas: spec.replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: spec.image }] } },
    },
  }
}

export function listingOf({ metadata, spec }: WebsiteV1): ConfigMap & { metadata: { name: string } } {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `website.${metadata?.namespace}.${metadata?.name}` },
    data: { image: spec.image },
  }
}
