import type { KubeObject } from '@freshread/core'
import { messageOf } from '@freshread/core/apiserver'
import { decodeManagedFields } from '../patch/managed-fields/index.ts'
import { onceForEach, memoize } from '../../lib/memoize.ts'
import { ADMISSION_PLUGINS, type AdmissionPluginName } from '../resources/admission-plugins.ts'
import { assign } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import { addFindings, findingsOf, type RequestScope } from '../request/scope.ts'
import type { Operation, Write } from './attributes.ts'
import { mutatingAdmissionPolicy } from './mutating-policies.ts'
import { resourceId, subresourceOf, type AdmissionPlugin, type AdmissionWrite } from './plugin.ts'
import { certificateApproval } from './plugins/certificate-approval.ts'
import { certificateSigning } from './plugins/certificate-signing.ts'
import { certificateSubjectRestriction } from './plugins/certificate-subject-restriction.ts'
import { clusterTrustBundleAttest } from './plugins/cluster-trust-bundle-attest.ts'
import { defaultIngressClass } from './plugins/default-ingress-class.ts'
import { defaultStorageClass } from './plugins/default-storage-class.ts'
import { defaultTolerationSeconds } from './plugins/default-toleration-seconds.ts'
import { limitRanger } from './plugins/limit-ranger.ts'
import { namespaceLifecycle } from './plugins/namespace-lifecycle.ts'
import { nodeDeclaredFeatureValidator } from './plugins/node-declared-feature-validator.ts'
import { ownerReferencesPermissionEnforcement } from './plugins/owner-references-permission-enforcement.ts'
import { persistentVolumeClaimResize } from './plugins/persistent-volume-claim-resize.ts'
import { podResizeValidator } from './plugins/pod-resize-validator.ts'
import { podTopologyLabels } from './plugins/pod-topology-labels.ts'
import { priority } from './plugins/priority.ts'
import { resourceQuota } from './plugins/resource-quota.ts'
import { runtimeClass } from './plugins/runtime-class.ts'
import { serviceAccount } from './plugins/service-account.ts'
import { storageObjectInUseProtection } from './plugins/storage-object-in-use-protection.ts'
import { taintNodesByCondition } from './plugins/taint-nodes-by-condition.ts'
import { podSecurity } from './pod-security/pod-security.ts'
import { validatingAdmissionPolicy } from './validating-policies.ts'
import { mutatingAdmissionWebhook, validatingAdmissionWebhook } from './webhooks/webhooks.ts'
import { summarizeWrite } from './write-summary.ts'

/** The admission plugins by name. They run in the order of {@link ADMISSION_PLUGINS}. */
const CHAIN: Readonly<Record<AdmissionPluginName, AdmissionPlugin>> = {
  NamespaceLifecycle: namespaceLifecycle,
  LimitRanger: limitRanger,
  ServiceAccount: serviceAccount,
  TaintNodesByCondition: taintNodesByCondition,
  PodSecurity: podSecurity,
  Priority: priority,
  DefaultTolerationSeconds: defaultTolerationSeconds,
  DefaultStorageClass: defaultStorageClass,
  StorageObjectInUseProtection: storageObjectInUseProtection,
  OwnerReferencesPermissionEnforcement: ownerReferencesPermissionEnforcement,
  PersistentVolumeClaimResize: persistentVolumeClaimResize,
  RuntimeClass: runtimeClass,
  CertificateApproval: certificateApproval,
  CertificateSigning: certificateSigning,
  ClusterTrustBundleAttest: clusterTrustBundleAttest,
  CertificateSubjectRestriction: certificateSubjectRestriction,
  DefaultIngressClass: defaultIngressClass,
  PodTopologyLabels: podTopologyLabels,
  NodeDeclaredFeatureValidator: nodeDeclaredFeatureValidator,
  PodResizeValidator: podResizeValidator,
  MutatingAdmissionPolicy: mutatingAdmissionPolicy,
  MutatingAdmissionWebhook: mutatingAdmissionWebhook,
  ValidatingAdmissionPolicy: validatingAdmissionPolicy,
  ValidatingAdmissionWebhook: validatingAdmissionWebhook,
  ResourceQuota: resourceQuota,
}

/**
 * Runs mutating admission, which comes before validation, and returns the mutated object. Throws if a plugin denies the
 * request.
 */
export async function admit<T extends KubeObject | undefined>(
  scope: RequestScope,
  write: Write & { readonly object: T },
): Promise<T> {
  // A retry after a conflict starts again from the request's object, so forget the previous attempt's mutations.
  if (findingsOf(scope).rawFields !== undefined) addFindings(scope, { rawFields: undefined, addedFields: undefined })
  const passing: AdmissionWrite = { ...write, scope }
  const admitting = run('admit', passing)
  if (admitting !== undefined) await admitting
  if (passing.reinvocation?.shouldReinvoke === true) {
    passing.reinvocation.isReinvoke = true
    await run('admit', passing)
  }
  checkManagedFields(scope, write.object, passing.object)
  return passing.object as T
}

/**
 * Restores the previous managedFields, with a warning, if admission made them invalid
 * (`handlers/fieldmanager: admission.go`).
 */
function checkManagedFields(
  { warnings }: RequestScope,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
): void {
  if (after?.metadata === undefined || after.metadata.managedFields === before?.metadata?.managedFields) return
  try {
    decodeManagedFields(after.metadata.managedFields)
  } catch (error) {
    assign(after.metadata, 'managedFields', before?.metadata?.managedFields)
    const why = 'this could be caused by an outdated mutating admission controller; please fix your requests'
    warnings.add(`.metadata.managedFields was in an invalid state after admission; ${why}: ${messageOf(error)}`)
  }
}

/**
 * Runs validating admission on an object that has passed validation. Throws if a plugin denies the request. Returns a
 * promise only if a plugin is asynchronous.
 */
export function validateAdmission(scope: RequestScope, write: Write): Promise<void> | undefined {
  const passing: AdmissionWrite = { ...write, scope }
  scope.trace.write = summarizeWrite(passing)
  return run('validate', passing)
}

/** Runs {@link admit} for an object that is posted to a subresource, such as a Binding posted to `pods/binding`. */
export function admitPosted<T extends KubeObject>(
  scope: RequestScope,
  resource: Resource,
  object: T,
  dryRun: boolean,
): Promise<T> {
  return admit(posted(scope, resource), { operation: 'CREATE', object, current: undefined, dryRun })
}

/** Runs {@link validateAdmission} for an object that is posted to a subresource. */
export function validatePosted(
  scope: RequestScope,
  resource: Resource,
  object: KubeObject,
  dryRun: boolean,
): Promise<void> | undefined {
  return validateAdmission(posted(scope, resource), { operation: 'CREATE', object, current: undefined, dryRun })
}

const posted = (scope: RequestScope, resource: Resource): RequestScope => ({
  ...scope,
  admission: { resource, show: (object) => object },
})

type Phase = 'admit' | 'validate'
type Steps = Readonly<Record<Phase, readonly AdmissionPlugin[]>>

/** Runs one phase of the plugins in order, starting at index `first`. Stays synchronous until a plugin returns a promise. */
function run(phase: Phase, write: AdmissionWrite, first = 0): Promise<void> | undefined {
  const { admission, host, resource } = write.scope
  if (admission === 'admitted') return undefined
  const steps = stepsOf(host.plugins)(resource)(`${write.operation}/${subresourceOf(write)}`)[phase]
  for (let at = first; at < steps.length; at++) {
    const done = steps[at]![phase]!(write)
    if (done !== undefined) return done.then(() => run(phase, write, at + 1))
  }
  return undefined
}

/**
 * Returns the enabled plugins that handle a write, for each phase. The function is curried, and each call is memoized.
 * Its arguments are the set of enabled plugins, then the resource, then a key such as `UPDATE/status`.
 */
const stepsOf = onceForEach((on: ReadonlySet<AdmissionPluginName>) =>
  onceForEach((resource: Resource) =>
    memoize(
      (write): Steps => {
        const [operation, subresource] = write.split('/') as [Operation, string]
        const id = resourceId(resource)
        const plugins = ADMISSION_PLUGINS.filter((name) => on.has(name))
          .map((name) => CHAIN[name])
          .filter(
            ({ resources, subresources, operations }) =>
              (resources?.includes(id) ?? true) &&
              (subresources?.includes(subresource) ?? true) &&
              (operations?.includes(operation) ?? true),
          )
        return {
          admit: plugins.filter((plugin) => plugin.admit !== undefined),
          validate: plugins.filter((plugin) => plugin.validate !== undefined),
        }
      },
      { most: 100, longest: 100 },
    ),
  ),
)
