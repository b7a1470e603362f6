import type { KubeObject } from '@freshread/core'
import {
  type FieldError,
  goQuote,
  interpretGetError,
  invalid,
  newBadRequest,
  newConflict,
  newInvalid,
  newNotFound,
} from '@freshread/core/apiserver'
import { formatTime } from '../../../lib/format-time.ts'
import { admitPosted, validatePosted } from '../../admission/chain.ts'
import { ISSUER, issueToken, type AccountClaims } from '../../authentication/service-account-tokens.ts'
import { managerOrUserAgent } from '../../patch/managed-fields/manager-name.ts'
import { defaultTo, ensureFields } from '../../resources/fields.ts'
import { keyOf } from '../../resources/storage-key.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { asKind } from '../verbs/as-kind.ts'
import { decodeRequestObject } from '../verbs/decode.ts'
import { noteUpdate } from '../../patch/field-owners.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { validateAttestations } from './token-attestations.ts'
import { writeOptions } from '../verbs/write-options.ts'

interface BoundObject {
  readonly apiVersion?: string
  readonly kind?: string
  readonly name?: string
  readonly uid?: string
}

interface TokenRequest extends KubeObject {
  readonly spec?: {
    readonly audiences?: readonly string[] | null
    readonly expirationSeconds?: number | null
    readonly boundObjectRef?: BoundObject | null
  }
}

const GROUP = 'authentication.k8s.io'
const DEFAULT_SECONDS = 3600
const MIN_SECONDS = 600
const MAX_SECONDS = 2 ** 32

/**
 * The token lifetime that a pod's default service account volume requests. A pod-bound token with exactly this lifetime
 * is extended to a year, because old clients never reload their token.
 */
const WARN_ONLY_EXPIRATION_SECONDS = 3607
const EXTENDED_SECONDS = 365 * 24 * 3600

/** Creates a token for a service account (`pkg/registry/core/serviceaccount/storage: TokenREST`). */
export async function createToken(scope: RequestScope): Promise<VerbResult> {
  const { host, namespace, name } = scope
  const tokenScope = asKind(scope, GROUP, 'v1', 'TokenRequest', {
    defaultRequest: (object) => defaultTo(ensureFields(object, 'spec'), 'expirationSeconds', DEFAULT_SECONDS),
  })
  const options = writeOptions(scope.query, 'CreateOptions')
  const posted = decodeRequestObject(tokenScope, options.fieldValidation)
  const request: TokenRequest = await admitPosted(scope, tokenScope.resource, posted, options.dryRun)
  const kind = { group: GROUP, kind: 'TokenRequest' }
  const { metadata } = request
  if (metadata.name && metadata.name !== name) {
    const text = 'must match the service account name if specified'
    throw newInvalid(kind, name, [invalid('metadata.name', metadata.name, text)])
  }
  if (metadata.namespace && metadata.namespace !== namespace) {
    const text = 'must match the service account namespace if specified'
    throw newInvalid(kind, name, [invalid('metadata.namespace', metadata.namespace, text)])
  }
  let account: KubeObject
  try {
    account = (
      await host.storageOf(scope.resource).get(keyOf(scope.resource, namespace, name), { signal: scope.signal })
    ).object
  } catch (error) {
    throw interpretGetError(error, scope.resource, name)
  }
  const uid = account.metadata.uid!
  if (metadata.uid && metadata.uid !== uid) {
    throw newConflict(
      { group: GROUP, resource: 'TokenRequest' },
      name,
      `the UID in the token request (${metadata.uid}) does not match the UID of the service account (${uid})`,
    )
  }
  const { boundObjectRef = null } = request.spec ?? {}
  const expirationSeconds = request.spec?.expirationSeconds ?? DEFAULT_SECONDS
  const audiences = request.spec?.audiences?.length ? request.spec.audiences : [ISSUER]
  const errors = [...validateExpiration(expirationSeconds), ...validateAttestations(request.spec)]
  if (errors.length > 0) throw newInvalid(kind, '', errors)

  const manager = managerOrUserAgent(options.fieldManager, scope.request.headers['user-agent'])
  const spec = Object.fromEntries(Object.entries(request.spec ?? {}).filter(([, value]) => value !== null))
  const withDefaults = {
    ...request,
    metadata: {},
    spec: { ...spec, expirationSeconds },
  }
  const { managedFields } = noteUpdate(tokenScope, undefined, withDefaults, manager).metadata
  const object: KubeObject = {
    kind: 'TokenRequest',
    apiVersion: `${GROUP}/v1`,
    metadata: {
      name,
      namespace,
      uid,
      creationTimestamp: timestamp(host.clock),
      ...(managedFields !== undefined && { managedFields }),
    },
    spec: { audiences, expirationSeconds, boundObjectRef },
    status: { token: '', expirationTimestamp: null },
  }
  await validatePosted(scope, tokenScope.resource, object, options.dryRun)
  const bound = boundObjectRef === null ? {} : await boundClaims(scope, boundObjectRef)
  const isExtended =
    bound.pod !== undefined &&
    expirationSeconds === WARN_ONLY_EXPIRATION_SECONDS &&
    audiences.every((one) => one === ISSUER)
  const now = host.clock.now()
  const claims = {
    namespace,
    serviceaccount: { name, uid },
    ...bound,
    ...(isExtended && { warnafter: Math.floor(now / 1000) + expirationSeconds }),
  }
  const seconds = isExtended ? EXTENDED_SECONDS : expirationSeconds
  const { token, id } = issueToken(host.authenticator.signer, host.clock, claims, audiences, seconds)
  scope.audit?.annotate('authentication.kubernetes.io/issued-credential-id', `JTI=${id}`)
  const expirationTimestamp = formatTime(now + expirationSeconds * 1000)
  return { type: 'value', code: 201, object: { ...object, status: { token, expirationTimestamp } } }
}

/** The kinds that a token can be bound to, and their resources. */
const BINDABLE: Readonly<Record<string, string>> = { Pod: 'pods', Node: 'nodes', Secret: 'secrets' }

/** Returns a token's claims about its bound object. Throws if the token cannot be bound to that object. */
async function boundClaims(
  { host, namespace, name }: RequestScope,
  bound: BoundObject,
): Promise<Pick<AccountClaims, 'pod' | 'node' | 'secret'>> {
  const { apiVersion = '', kind = '', name: boundName = '', uid = '' } = bound
  const resource = BINDABLE[kind]
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion]
  if (group !== '' || resource === undefined || !Object.hasOwn(BINDABLE, kind)) {
    throw newBadRequest(`cannot bind token to object of type ${group}/${version}, Kind=${kind}`)
  }
  const found = await host.lookup('', resource, resource === 'nodes' ? '' : namespace, boundName)
  if (found === undefined) throw newNotFound({ group: '', resource }, boundName)
  const { serviceAccountName, nodeName } = (found['spec'] ?? {}) as {
    readonly serviceAccountName?: string
    readonly nodeName?: string
  }
  if (kind === 'Pod' && serviceAccountName !== name) {
    throw newBadRequest(
      `cannot bind token for serviceaccount ${goQuote(name)} to pod running with different serviceaccount name.`,
    )
  }
  if (uid !== '' && uid !== found.metadata.uid) {
    throw newConflict(
      { group: '', resource: kind },
      boundName,
      `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`,
    )
  }
  const ref = { name: boundName, uid: found.metadata.uid! }
  if (kind !== 'Pod') return kind === 'Node' ? { node: ref } : { secret: ref }
  if (nodeName === undefined || nodeName === '') return { pod: ref }
  const node = await host.lookup('', 'nodes', '', nodeName)
  return { pod: ref, node: { name: nodeName, ...(node?.metadata.uid !== undefined && { uid: node.metadata.uid }) } }
}

function validateExpiration(seconds: number): FieldError[] {
  const field = 'spec.expirationSeconds'
  if (seconds < MIN_SECONDS) return [invalid(field, seconds, 'may not specify a duration less than 10 minutes')]
  if (seconds > MAX_SECONDS) return [invalid(field, seconds, 'may not specify a duration larger than 2^32 seconds')]
  return []
}
