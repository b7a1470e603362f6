import { copyJSON, deepEqual } from '@freshread/core/apiserver'
import type { Strategy } from '../resources/strategy.ts'
import { withCondition } from './definition/conditions.ts'
import { definitionWarnings } from './definition/warnings.ts'
import { validateDefinition, validateDefinitionStatusUpdate, validateDefinitionUpdate } from './definition/validate.ts'
import type {
  CustomResourceConversion,
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionStatus,
} from './types.ts'

const servicePort = 443

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

/** The registry strategy for CRDs (`pkg/registry/customresourcedefinition: strategy.go`). */
export const definitionStrategy: Strategy = {
  setDefaults: (object) => setDefinitionDefaults(object),
  prepareForCreate: (object) => {
    const crd: CustomResourceDefinition = object
    crd.status = withStoredVersion({}, crd.spec ?? {})
    crd.metadata.generation = 1
  },
  prepareForUpdate: (object, current, context) => {
    const crd: CustomResourceDefinition = object
    const old: CustomResourceDefinition = current
    if (context.subresource === 'status') return
    if (!deepEqual(crd.spec, old.spec)) crd.metadata.generation = (old.metadata.generation ?? 0) + 1
    crd.status = withStoredVersion(copyJSON(old.status ?? {}), crd.spec ?? {})
  },
  validate: (object) => validateDefinition(object),
  validateUpdate: (object, current, context) =>
    context.subresource === 'status'
      ? validateDefinitionStatusUpdate(object)
      : validateDefinitionUpdate(object, current),
  warnings: (object, current, context) => (context.subresource === 'status' ? [] : definitionWarnings(object, current)),
  allowUnconditionalUpdate: false,
  hasStatus: true,
  twoStepDeletion: { failed: 'precondition failed', terminating },
}

/** The finalizer that keeps a CRD until all its custom resources are deleted. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io'

/**
 * Marks a CRD as terminating, and adds the finalizer that keeps the CRD until its custom resources are deleted
 * (`pkg/registry/customresourcedefinition: REST.Delete`).
 */
function terminating(crd: CustomResourceDefinition, now: string): CustomResourceDefinition {
  const { metadata } = crd
  metadata.deletionTimestamp ??= now
  const finalizers = metadata.finalizers ?? []
  if (!finalizers.includes(CLEANUP_FINALIZER)) metadata.finalizers = [...finalizers, CLEANUP_FINALIZER]
  return withCondition(
    crd,
    {
      type: 'Terminating',
      status: 'True',
      reason: 'InstanceDeletionPending',
      message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
    },
    now,
  )
}

/** Applies the defaults of a CRD (`pkg/apis/apiextensions/v1: defaults.go`). */
export function setDefinitionDefaults(crd: CustomResourceDefinition): void {
  const spec: Mutable<CustomResourceDefinitionSpec> | undefined = crd.spec
  if (spec === undefined || spec === null) return
  spec.names = namesWithDefaults(spec.names ?? {})
  const conversion: Mutable<CustomResourceConversion> = (spec.conversion ??= { strategy: 'None' })
  const service = conversion.webhook?.clientConfig?.service as { port?: number } | undefined
  if (service !== undefined && service !== null) service.port ??= servicePort
  const stored = spec.versions?.find((version) => version.storage === true)?.name
  const status: Mutable<CustomResourceDefinitionStatus> | undefined = crd.status
  if (status && (status.storedVersions ?? []).length === 0 && stored !== undefined) status.storedVersions = [stored]
}

/**
 * Returns the names with defaults for `singular` and `listKind`. The keys follow the Go struct's field order, so that the
 * JSON matches upstream's.
 */
function namesWithDefaults(names: CustomResourceDefinitionNames): CustomResourceDefinitionNames {
  const { plural, singular, shortNames, kind = '', listKind, ...rest } = names
  const ofList = listKind || (kind === '' ? '' : `${kind}List`)
  return {
    ...(plural !== undefined && { plural }),
    singular: singular || kind.toLowerCase(),
    ...(shortNames !== undefined && { shortNames }),
    kind,
    ...(ofList !== '' && { listKind: ofList }),
    ...rest,
  }
}

/** Adds the current storage version to `status.storedVersions`. */
function withStoredVersion(
  status: CustomResourceDefinitionStatus,
  spec: CustomResourceDefinitionSpec,
): CustomResourceDefinitionStatus {
  const versions = status.storedVersions ?? []
  const name = spec.versions?.find((version) => version.storage === true)?.name
  const storedVersions = name === undefined || versions.includes(name) ? status.storedVersions : [...versions, name]
  const { acceptedNames = { plural: '', kind: '' }, conditions = null } = status
  return { conditions, acceptedNames, storedVersions: storedVersions ?? null }
}
