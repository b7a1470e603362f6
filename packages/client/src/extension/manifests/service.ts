import type { AdmissionregistrationV1WebhookClientConfig as ClientConfig } from '../../types.ts'
import { type Installation, type OperatorManifest, labelsOf, namespacedMetadata } from './manifest.ts'

const SERVICE_PORT = 443
export const WEBHOOK_PORT_NAME = 'webhooks'

/** The Service through which the API server calls the webhooks, and a self-signed certificate for its name. */
export function serviceWithCertificate(operator: Installation): OperatorManifest[] {
  const { name, namespace } = operator
  const apiVersion = 'cert-manager.io/v1'
  return [
    { apiVersion, kind: 'Issuer', metadata: namespacedMetadata(operator), spec: { selfSigned: {} } },
    {
      apiVersion,
      kind: 'Certificate',
      metadata: namespacedMetadata(operator),
      spec: {
        dnsNames: [`${name}.${namespace}.svc`],
        issuerRef: { kind: 'Issuer', name },
        secretName: secretNameOf(operator),
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: namespacedMetadata(operator),
      spec: {
        selector: labelsOf(operator),
        ports: [{ name: 'https', port: SERVICE_PORT, targetPort: WEBHOOK_PORT_NAME }],
      },
    },
  ]
}

export function secretNameOf({ name }: Installation): string {
  return `${name}-webhook-tls`
}

/** Points a webhook at the operator's Service. Omits `caBundle`, so that an apply keeps cert-manager's value. */
export function clientConfigOf({ name, namespace }: Installation, path: string): ClientConfig {
  return { service: { namespace, name, port: SERVICE_PORT, path } }
}

/** The annotations that make cert-manager fill in an object's `caBundle` fields. */
export function caInjectionOf({ name, namespace }: Installation): Record<string, string> {
  return { 'cert-manager.io/inject-ca-from': `${namespace}/${name}` }
}
