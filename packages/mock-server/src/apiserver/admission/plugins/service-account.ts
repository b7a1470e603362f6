import { goQuote } from '@freshread/core/apiserver'
import type { KubeObject } from '@freshread/core'
import { specOf } from '../../registry/common.ts'
import { fieldsAt, isSet, listAt, stringAt, type Fields } from '../../resources/fields.ts'
import type { Identifiers } from '../../resources/identifiers.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { refusal, subresourceOf, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'
import { findFields } from '../../registry/gated-fields.ts'

const DEFAULT = 'default'
const MIRROR = 'kubernetes.io/config.mirror'
const MOUNTABLE_SECRETS = 'kubernetes.io/enforce-mountable-secrets'
const VOLUME_PREFIX = 'kube-api-access-'
const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount'
/**
 * The `expirationSeconds` of the mounted token: one hour and seven seconds. Upstream uses this exact value to mark tokens
 * whose lifetime the server may extend (`WarnOnlyBoundTokenExpirationSeconds`).
 */
const TOKEN_SECONDS = 3607

/**
 * Defaults a pod's `serviceAccountName`, checks that the ServiceAccount exists, and mounts the account's token
 * (`plugin/pkg/admission/serviceaccount`).
 */
export const serviceAccount: AdmissionPlugin = {
  resources: ['pods'],
  subresources: ['', 'ephemeralcontainers'],
  operations: ['CREATE', 'UPDATE'],
  async admit(write) {
    if (write.operation !== 'CREATE') return
    const pod = write.object!
    if (!isMirror(pod)) {
      const spec = specOf(pod)
      if (stringAt(spec, 'serviceAccountName') === '') {
        spec['serviceAccountName'] = DEFAULT
        spec['serviceAccount'] = DEFAULT
      }
      const account = await accountOf(write)
      if (spec['automountServiceAccountToken'] ?? account['automountServiceAccountToken'] ?? true)
        mountToken(pod, write.scope.host.identifiers)
      const secrets = listAt(account, 'imagePullSecrets').map((secret) => ({ name: stringAt(secret, 'name') }))
      if (listAt(spec, 'imagePullSecrets').length === 0 && secrets.length > 0) spec['imagePullSecrets'] = secrets
    }
    await check(write)
  },
  validate: (write) => check(write),
}

const isMirror = (pod: KubeObject): boolean => annotationsOf(pod)[MIRROR] !== undefined

async function check(write: AdmissionWrite): Promise<void> {
  const pod = write.object!
  const spec = specOf(pod)
  const ephemeral = write.operation === 'UPDATE' && subresourceOf(write) === 'ephemeralcontainers'
  if (!ephemeral && write.operation !== 'CREATE') return
  if (!ephemeral && isMirror(pod)) {
    checkMirror(write, spec)
    return
  }
  if (stringAt(spec, 'serviceAccountName') === '') {
    const name = `${write.scope.namespace}/${pod.metadata.name ?? ''}`
    throw refusal(write, `no service account specified for pod ${name}`)
  }
  const account = await accountOf(write)
  if (!/^(1|t|T|TRUE|true|True)$/.test(annotationsOf(account)[MOUNTABLE_SECRETS] ?? '')) return
  const text =
    secretError(spec, write.current && specOf(write.current), account) ??
    (ephemeral ? undefined : pullSecretError(spec, account))
  if (text !== undefined) throw refusal(write, text)
}

async function accountOf(write: AdmissionWrite): Promise<KubeObject> {
  const { host, namespace } = write.scope
  const name = stringAt(specOf(write.object!), 'serviceAccountName')
  const found = await host.lookup('', 'serviceaccounts', namespace, name)
  if (found !== undefined) return found
  // Upstream waits for a controller to create the default ServiceAccount. That wait could hang under a fake clock, so
  // assume that the account exists.
  if (name === DEFAULT && host.createsDefaultAccounts === true) return { metadata: { name, namespace } }
  const why = `serviceaccount ${goQuote(name)} not found`
  throw refusal(write, `error looking up service account ${namespace}/${name}: ${why}`)
}

/** Rejects a mirror pod that references a ServiceAccount or a Secret. A mirror pod represents a kubelet's static pod. */
function checkMirror(write: AdmissionWrite, spec: Fields): void {
  if (stringAt(spec, 'serviceAccountName') !== '')
    throw refusal(write, 'a mirror pod may not reference service accounts')
  if (secretsOf(spec).size > 0 || listAt(spec, 'imagePullSecrets').length > 0)
    throw refusal(write, 'a mirror pod may not reference secrets')
  const tokens = listAt(spec, 'volumes').flatMap((volume) => listAt(fieldsAt(volume, 'projected'), 'sources'))
  if (tokens.some((source) => isSet(source, 'serviceAccountToken')))
    throw refusal(write, 'a mirror pod may not use ServiceAccountToken volume projections')
}

/** The fields in which a pod spec names a Secret, apart from `imagePullSecrets` (`pkg/api/pod: VisitPodSecretNames`). */
const SECRET_NAMES = [
  'containers|initContainers|ephemeralContainers.env.valueFrom.secretKeyRef.name',
  'containers|initContainers|ephemeralContainers.envFrom.secretRef.name',
  'volumes.secret|azureFile.secretName',
  'volumes.projected.sources.secret.name',
  'volumes.*.secretRef|nodePublishSecretRef.name',
]

function secretsOf(spec: Fields | undefined): ReadonlySet<string> {
  return new Set(findFields(spec, SECRET_NAMES).flatMap(([parent, name]) => stringAt(parent, name) || []))
}

const namesIn = (list: readonly Fields[]): ReadonlySet<string> => new Set(list.map((entry) => stringAt(entry, 'name')))

/** Returns an error message if a pod references a Secret that neither its ServiceAccount nor the stored pod does. */
function secretError(spec: Fields, stored: Fields | undefined, account: KubeObject): string | undefined {
  const refused = secretsOf(spec).difference(namesIn(listAt(account, 'secrets')).union(secretsOf(stored)))
  if (refused.size === 0) return undefined
  const names = [...refused]
    .sort()
    .map((name) => goQuote(name))
    .join(' ')
  return `pod references secrets [${names}] which are not allowed because service account ${account.metadata.name} does not reference them`
}

function pullSecretError(spec: Fields, account: KubeObject): string | undefined {
  const pullSecrets = namesIn(listAt(account, 'imagePullSecrets'))
  const wanted = listAt(spec, 'imagePullSecrets').map((secret) => stringAt(secret, 'name'))
  const wrong = wanted.findIndex((name) => !pullSecrets.has(name))
  if (wrong < 0) return undefined
  return `imagePullSecrets[${wrong}].name="${wanted[wrong]}" is not allowed because service account ${account.metadata.name} does not reference that imagePullSecret`
}

/** The name of the volume that holds a pod's token, if it has one. */
export function tokenVolumeName(pod: KubeObject): string | undefined {
  return listAt(specOf(pod), 'volumes')
    .map((volume) => stringAt(volume, 'name'))
    .find((name) => name.startsWith(VOLUME_PREFIX))
}

/** Mounts the token in every container that has no mount at the standard path yet. */
function mountToken(pod: KubeObject, identifiers: Identifiers): void {
  const spec = specOf(pod)
  const volumes = listAt(spec, 'volumes')
  const existing = tokenVolumeName(pod)
  const name = existing ?? identifiers.name(VOLUME_PREFIX, 'Pod', pod.metadata)
  let mounted = false
  for (const container of [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')]) {
    const mounts = listAt(container, 'volumeMounts')
    if (mounts.some((mount) => mount['mountPath'] === MOUNT_PATH)) continue
    container['volumeMounts'] = [...mounts, { name, readOnly: true, mountPath: MOUNT_PATH }]
    mounted = true
  }
  if (mounted && existing === undefined) spec['volumes'] = [...volumes, { name, projected: tokenSource() }]
}

function tokenSource(): Fields {
  return {
    sources: [
      { serviceAccountToken: { expirationSeconds: TOKEN_SECONDS, path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
      {
        downwardAPI: {
          items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
        },
      },
    ],
    defaultMode: 420,
  }
}
