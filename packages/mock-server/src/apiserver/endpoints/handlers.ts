import { createBinding } from './subresources/binding.ts'
import { getComponentStatus, listComponentStatuses } from './virtual/component-status.ts'
import { podConnect } from './subresources/connect.ts'
import { podLog } from './subresources/log.ts'
import { proxy } from './subresources/proxy.ts'
import { getMetrics, listMetrics } from './virtual/resource-metrics.ts'
import { createEviction } from './subresources/eviction.ts'
import {
  createSelfSubjectAccessReview,
  createSelfSubjectRulesReview,
  createSubjectAccessReview,
} from './virtual/access-reviews.ts'
import { createSelfSubjectReview, createTokenReview } from './virtual/identity-reviews.ts'
import { getScale, patchScale, updateScale } from './subresources/scale.ts'
import { createToken } from './subresources/token-request.ts'
import { create } from './verbs/create.ts'
import { deleteCollection } from './verbs/delete-collection.ts'
import { remove } from './verbs/delete.ts'
import { get } from './verbs/get.ts'
import { list } from './verbs/list.ts'
import { patch } from './verbs/patch.ts'
import type { RequestScope, VerbResult } from '../request/scope.ts'
import { update } from './verbs/update.ts'
import type { Route } from './routing.ts'

/** Serves one verb of a resource. */
export type VerbHandler = (scope: RequestScope) => Promise<VerbResult>
type Handlers = Readonly<Record<string, VerbHandler>>

const verbs: Handlers = {
  get,
  list,
  watch: list,
  create,
  update,
  patch,
  delete: remove,
  deletecollection: deleteCollection,
}

/** The handlers of subresources that the generic verbs cannot serve. */
const subresources: Readonly<Record<string, Handlers>> = {
  attach: { connect: podConnect },
  binding: { create: createBinding },
  eviction: { create: createEviction },
  exec: { connect: podConnect },
  log: { get: podLog },
  portforward: { connect: podConnect },
  proxy: { connect: proxy },
  scale: { get: getScale, update: updateScale, patch: patchScale },
  token: { create: createToken },
}

/** The handlers of virtual resources, which are computed instead of stored. The keys are `GROUP/RESOURCE`. */
const virtual: Readonly<Record<string, Handlers>> = {
  '/bindings': { create: createBinding },
  '/componentstatuses': { get: getComponentStatus, list: listComponentStatuses },
  'authentication.k8s.io/selfsubjectreviews': { create: createSelfSubjectReview },
  'authentication.k8s.io/tokenreviews': { create: createTokenReview },
  'authorization.k8s.io/localsubjectaccessreviews': { create: createSubjectAccessReview },
  'authorization.k8s.io/selfsubjectaccessreviews': { create: createSelfSubjectAccessReview },
  'authorization.k8s.io/selfsubjectrulesreviews': { create: createSelfSubjectRulesReview },
  'authorization.k8s.io/subjectaccessreviews': { create: createSubjectAccessReview },
  'metrics.k8s.io/nodes': { get: getMetrics, list: listMetrics, watch: listMetrics },
  'metrics.k8s.io/pods': { get: getMetrics, list: listMetrics, watch: listMetrics },
}

/** Returns a route's handler: a special one for a subresource or a virtual resource, or else the generic verb. */
export function handlerOf({ resource, subresource, verb }: Route): VerbHandler {
  // Use a virtual handler only for a built-in resource. Without a simulated cluster, a user's CRD may define
  // `metrics.k8s.io`, and its objects must then be stored like any other custom resource.
  const unstored = resource.builtIn ? virtual[`${resource.group}/${resource.resource}`] : undefined
  const special = subresource === undefined ? unstored : subresources[subresource.name]
  return special?.[verb] ?? verbs[verb]!
}
