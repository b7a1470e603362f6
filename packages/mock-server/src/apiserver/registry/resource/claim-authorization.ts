import type { KubeObject } from '@freshread/core'
import { forbidden, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, isTrueAt, listAt, semanticEqual, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { deviceId } from './claim-status.ts'
import { isMain, specOf, statusOf } from '../common.ts'

/*
 * Authorization checks for ResourceClaims, in addition to the request's own RBAC check
 * (`pkg/registry/resource/utils.go`).
 */

const ADMIN_LABEL = 'resource.kubernetes.io/admin-access'
const NODE_NAME = 'authentication.kubernetes.io/node-name'

/** Returns a field error for each change to a claim that the user is not authorized to make. */
export async function authorizeClaim(
  claim: KubeObject,
  current: KubeObject | undefined,
  context: StrategyContext,
): Promise<FieldError[]> {
  if (current === undefined) return authorizeRequests(specOf(claim), context)
  if (isMain(context)) return []
  const [status, before] = [statusOf(claim), statusOf(current)]
  const isAdmin = (result: Fields): boolean => isTrueAt(result, 'adminAccess')
  const results = resultsOf(status)
  const given = resultsOf(before).some(isAdmin) ? -1 : results.findIndex(isAdmin)
  return [
    ...(await authorizeAdminAccess(`status.allocation.devices.results[${given}]`, given, context)),
    ...(await authorizeBinding(status, before, context)),
    ...(fieldsAt(status, 'allocation') === undefined ? [] : await authorizeDrivers(status, before, context)),
  ]
}

/**
 * Authorizes `adminAccess` in the device requests of a ResourceClaim or a ResourceClaimTemplate. Errors use the path
 * `spec.devices.requests` for both kinds.
 */
export function authorizeRequests(spec: Fields, context: StrategyContext): Promise<FieldError[]> {
  const requests = listAt(fieldsAt(spec, 'devices'), 'requests')
  const wanted = requests.findIndex((request) => isTrueAt(fieldsAt(request, 'exactly'), 'adminAccess'))
  return authorizeAdminAccess(`spec.devices.requests[${wanted}]`, wanted, context)
}

function resultsOf(status: Fields): readonly Fields[] {
  return listAt(fieldsAt(fieldsAt(status, 'allocation'), 'devices'), 'results')
}

/**
 * Rejects admin access to devices unless the namespace has the `admin-access` label. `index` is negative if admin access
 * was not requested.
 */
async function authorizeAdminAccess(path: string, index: number, context: StrategyContext): Promise<FieldError[]> {
  if (index < 0) return []
  const namespace = await context.lookup('', 'namespaces', '', context.namespace)
  if (namespace?.metadata.labels?.[ADMIN_LABEL] === 'true') return []
  const text = `admin access to devices requires the \`${ADMIN_LABEL}: true\` label on the containing namespace`
  return [forbidden(`${path}.adminAccess`, text)]
}

async function authorizeBinding(status: Fields, before: Fields, context: StrategyContext): Promise<FieldError[]> {
  if (['allocation', 'reservedFor'].every((name) => semanticEqual(status[name], before[name]))) return []
  const refusal = await context.refusal({ subresource: 'binding' })
  if (refusal === undefined) return []
  const needed = `resource="resourceclaims/binding", verb="${context.verb}"`
  const text = `changing status.allocation or status.reservedFor requires ${needed} permission: ${refusal}`
  return [forbidden('status.allocation', text)]
}

/**
 * Authorizes a change to `status.devices`, once for each affected driver. The user needs one of these verbs on
 * `resourceclaims/driver`, where VERB is the request's verb, such as `update`:
 * - `arbitrary-node:VERB`
 * - `associated-node:VERB`, if the user is a service account bound to the node that the claim is allocated to
 */
async function authorizeDrivers(status: Fields, before: Fields, context: StrategyContext): Promise<FieldError[]> {
  const [updated, stored] = [status, before].map(
    (of) => new Map(listAt(of, 'devices').map((device) => [deviceId(device), device])),
  ) as [Map<string, Fields>, Map<string, Fields>]
  const changed = [...updated, ...stored].filter(([id]) => !semanticEqual(updated.get(id), stored.get(id)))
  const drivers = new Set(changed.map(([, device]) => stringAt(device, 'driver')))
  const prefixes = [...(isOnNode(status, context) ? ['associated-node:'] : []), 'arbitrary-node:']
  const errors: FieldError[] = []
  for (const name of [...drivers].sort()) {
    const refusals = await Promise.all(
      prefixes.map((verbPrefix) =>
        context.refusal({ verbPrefix, subresource: 'driver', namespace: context.namespace, name }),
      ),
    )
    if (refusals.includes(undefined)) continue
    const needed = `resource="resourceclaims/driver", verb="[${prefixes.map((prefix) => prefix + context.verb).join(' ')}]"`
    errors.push(forbidden('status.devices', `changing status.devices requires ${needed} permission: ${refusals[0]}`))
  }
  return errors
}

/** Whether the claim is allocated to a single node, and the user is a service account bound to that node. */
function isOnNode(status: Fields, { user }: StrategyContext): boolean {
  const terms = listAt(fieldsAt(fieldsAt(status, 'allocation'), 'nodeSelector'), 'nodeSelectorTerms')
  const fields = listAt(terms[0], 'matchFields')
  if (terms.length !== 1 || listAt(terms[0], 'matchExpressions').length > 0 || fields.length !== 1) return false
  const [nodes, own] = [stringsAt(fields[0], 'values'), user.extra?.[NODE_NAME] ?? []]
  if (stringAt(fields[0], 'key') !== 'metadata.name' || stringAt(fields[0], 'operator') !== 'In') return false
  return (
    user.username.startsWith('system:serviceaccount:') && nodes.length === 1 && own.length === 1 && nodes[0] === own[0]
  )
}
