import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import { keyOf, type Secret } from '../framework/objects.ts'
import { rootCA } from './root-ca.ts'

const ACCOUNT_NAME = 'kubernetes.io/service-account.name'
const ACCOUNT_UID = 'kubernetes.io/service-account.uid'
/** A token in a Secret should never expire, so request the longest lifetime that a TokenRequest accepts. */
const EXPIRATION_SECONDS = 2 ** 32

const isTokenSecret = ({ type }: Secret): boolean => type === 'kubernetes.io/service-account-token'
const encode = (text: string): string => new TextEncoder().encode(text).toBase64()

/**
 * Adds the token, namespace and CA certificate to ServiceAccount token Secrets. Deletes such a Secret if its
 * ServiceAccount does not exist.
 */
export function tokenSecretController(context: ClusterContext): void {
  const secrets = context.informer('secrets')
  context
    .controller({
      name: 'serviceaccount-token',
      for: secrets,
      filter: isTokenSecret,
      async reconcile(secret) {
        if (isTokenSecret(secret) && !secret.metadata.deletionTimestamp) await syncSecret(context, secret)
      },
    })
    .watches(context.informer('serviceaccounts'), ({ metadata }) =>
      secrets.store
        .byIndex('namespace', metadata.namespace!)
        .filter((secret) => secret.metadata.annotations?.[ACCOUNT_NAME] === metadata.name)
        .map(keyOf),
    )
}

async function syncSecret(context: ClusterContext, secret: Secret): Promise<void> {
  const { name, namespace = '', uid, resourceVersion, annotations = {} } = secret.metadata
  const api = context.api('secrets', namespace)
  const account = await context
    .api('serviceaccounts', namespace)
    .get(annotations[ACCOUNT_NAME]!)
    .catch(ignoreStatus(404))
  if (!account || (annotations[ACCOUNT_UID] && annotations[ACCOUNT_UID] !== account.metadata.uid)) {
    await api.delete(name, { preconditions: { uid } })
    return
  }
  const { data = {} } = secret
  const ca = encode(rootCA(context))
  if (data['token'] && data['namespace'] && data['ca.crt'] === ca) return
  const token = data['token'] || encode(await requestToken(context, account.metadata.name, secret))
  await api.patch(name, {
    metadata: { resourceVersion, annotations: { [ACCOUNT_UID]: account.metadata.uid } },
    data: { 'ca.crt': ca, namespace: encode(namespace), token },
  })
}

/** Requests a ServiceAccount token that is bound to the Secret, so that deleting the Secret revokes the token. */
async function requestToken({ client }: ClusterContext, account: string, { metadata }: Secret): Promise<string> {
  const boundObjectRef = { apiVersion: 'v1', kind: 'Secret', name: metadata.name, uid: metadata.uid }
  const { status } = await client.request<{ status: { token: string } }>({
    method: 'POST',
    path: `/api/v1/namespaces/${metadata.namespace}/serviceaccounts/${account}/token`,
    body: { spec: { expirationSeconds: EXPIRATION_SECONDS, boundObjectRef } },
  })
  return status.token
}
