import type { KubeObject } from '@freshread/core'
import {
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  tooLong,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import {
  defaultTo,
  ensureFields,
  fieldsAt,
  int64At,
  isSet,
  listAt,
  mapAt,
  numberAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import {
  declaredImmutable,
  immutable,
  immutableInternal,
  nonNegative,
  nonNegativeQuantity,
} from '../validation/common.ts'
import { validateLabelSelector } from '../../metadata/labels.ts'
import { checked, isDNSSubdomain, isUnixId, qualifiedName } from '../../../lib/validation/names.ts'
import { validateInlineVolume } from '../validation/persistent-volume.ts'
import { OrderedErrors } from '../validation/ordered-errors.ts'
import { declaredDriverName, validateDriverName } from '../validation/volume-sources.ts'
import { isMain, specChanged, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { nodeSelectorWarnings } from '../validation/node-label-warnings.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const FS_GROUP_POLICIES = ['File', 'None', 'ReadWriteOnceWithFSType']
const LIFECYCLE_MODES = ['Persistent', 'Ephemeral']
const MAX_NODE_ID = 256
/** The maximum length of an attach or detach error message, in bytes. */
const MAX_MESSAGE = 1024
/** The maximum total size of `status.attachmentMetadata`, in bytes. */
const MAX_METADATA = 256 * 1024
const TOKENS_IN_SECRETS =
  'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible ' +
  'logging of tokens in volume attributes'

/** CSIDrivers (`pkg/registry/storage/csidriver/strategy.go`). */
export const csiDriver: KindRecord = {
  group: 'storage.k8s.io',
  resource: 'csidrivers',
  answersDeleted: true,
  defaults: {
    'api.storage.v1.CSIDriver': (object) => {
      const spec = ensureFields(object, 'spec')
      defaultTo(spec, 'attachRequired', true)
      defaultTo(spec, 'podInfoOnMount', false)
      defaultTo(spec, 'storageCapacity', false)
      defaultTo(spec, 'fsGroupPolicy', 'ReadWriteOnceWithFSType')
      defaultTo(spec, 'volumeLifecycleModes', ['Persistent'])
      defaultTo(spec, 'requiresRepublish', false)
      defaultTo(spec, 'seLinuxMount', false)
      defaultTo(spec, 'preventPodSchedulingIfMissing', false)
    },
  },
  table: {
    cells: (driver, now) => {
      const spec = driver.at('spec')
      const requests = spec.at('tokenRequests')
      return [
        nameOf(driver),
        spec.at('attachRequired').bool(true),
        spec.at('podInfoOnMount').bool(),
        spec.at('storageCapacity').bool(),
        requests.exists
          ? requests
              .list()
              .map((request) => request.at('audience').string())
              .join(',')
          : '<unset>',
        spec.at('requiresRepublish').bool(),
        spec.at('volumeLifecycleModes').strings().join(',') || '<none>',
        ageOf(driver, now),
      ]
    },
  },
  allowUnconditionalUpdate: false,
  validate: validateDriver,
  // A new CSIDriver has no generation. Each spec change increments it, so the first change sets it to 1.
  prepareForUpdate(object, current) {
    if (specChanged(object, current)) object.metadata.generation = (current.metadata.generation ?? 0) + 1
  },
  validateUpdate(object, current) {
    const [spec, before] = [specOf(object), specOf(current)]
    return [
      ...validateDriver(object),
      ...immutable('spec.attachRequired', spec['attachRequired'], before['attachRequired']),
      ...declaredImmutable('spec.volumeLifecycleModes', spec['volumeLifecycleModes'], before['volumeLifecycleModes']),
    ]
  },
  warnings(object, current) {
    const requests = (of: KubeObject | undefined): unknown =>
      of === undefined ? undefined : specOf(of)['tokenRequests']
    const spec = specOf(object)
    if (listAt(spec, 'tokenRequests').length === 0 || isSet(spec, 'serviceAccountTokenInSecrets')) return []
    return semanticEqual(requests(object), requests(current)) ? [] : [TOKENS_IN_SECRETS]
  },
}

function validateDriver(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const policy = stringAt(spec, 'fsGroupPolicy')
  const errors = FS_GROUP_POLICIES.includes(policy)
    ? []
    : [notSupported('spec.fsGroupPolicy', policy, FS_GROUP_POLICIES)]
  errors.push(...validateTokenRequests('spec.tokenRequests', listAt(spec, 'tokenRequests')))
  for (const mode of stringsAt(spec, 'volumeLifecycleModes')) {
    if (!LIFECYCLE_MODES.includes(mode)) {
      errors.push(notSupported('spec.volumeLifecycleModes', mode, LIFECYCLE_MODES))
    }
  }
  const period = int64At(spec, 'nodeAllocatableUpdatePeriodSeconds')
  if (period !== undefined && period < 10) {
    const text = 'must be greater than or equal to 10 seconds'
    errors.push(invalid('spec.nodeAllocatableUpdatePeriodSeconds', period, text))
  }
  const secrets = 'serviceAccountTokenInSecrets'
  if (isSet(spec, secrets) && listAt(spec, 'tokenRequests').length === 0) {
    errors.push(invalid(`spec.${secrets}`, spec[secrets], `${secrets} is set but no tokenRequests are specified`))
  }
  return errors
}

function validateTokenRequests(path: string, requests: readonly Fields[]): FieldError[] {
  const audiences = requests.map((request) => stringAt(request, 'audience'))
  const repeated = duplicateIndexes(audiences)
  return requests.flatMap((request, i) => {
    if (repeated.has(i)) return [duplicate(`${path}[${i}].audience`, audiences[i])]
    const seconds = int64At(request, 'expirationSeconds')
    const at = `${path}[${i}].expirationSeconds`
    if (seconds === undefined) return []
    if (seconds < 600) return [invalid(at, seconds, 'may not specify a duration less than 10 minutes')]
    return seconds > 2 ** 32 ? [invalid(at, seconds, 'may not specify a duration larger than 2^32 seconds')] : []
  })
}

/** VolumeAttachments, whose spec is immutable. */
export const volumeAttachment: KindRecord = {
  group: 'storage.k8s.io',
  resource: 'volumeattachments',
  answersDeleted: true,
  statusKeepsMetadata: true,
  table: {
    cells: (attachment, now) => [
      nameOf(attachment),
      attachment.at('spec', 'attacher').string(),
      attachment.at('spec', 'source', 'persistentVolumeName').string(),
      attachment.at('spec', 'nodeName').string(),
      attachment.at('status', 'attached').bool(),
      ageOf(attachment, now),
    ],
  },
  allowUnconditionalUpdate: false,
  prepareForCreate(object) {
    object['status'] = { attached: false }
  },
  validate: (object) => validateAttachment(object),
  validateUpdate: (object, current) => [
    ...validateAttachment(object, current),
    ...declaredImmutable('spec', object['spec'], current['spec']),
  ],
}

function validateAttachment(object: KubeObject, current?: KubeObject): FieldError[] {
  const [spec, status] = [specOf(object), statusOf(object)]
  const source = fieldsAt(spec, 'source') ?? {}
  const [byName, inline] = [isSet(source, 'persistentVolumeName'), isSet(source, 'inlineVolumeSpec')]
  const volume = stringAt(source, 'persistentVolumeName')
  const path = 'spec.source.persistentVolumeName'
  const errors = new OrderedErrors()
  const attacher = stringAt(spec, 'attacher')
  // Upstream checks `spec.attacher` with declarative validation on create, and with handwritten validation on update. The
  // two produce different error messages.
  if (current === undefined) errors.declared(...declaredDriverName('spec.attacher', attacher))
  else errors.add(...validateDriverName('spec.attacher', attacher))
  const why = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName'
  if (!byName && !inline) errors.add(required('spec.source', why))
  else if (byName && inline) errors.add(forbidden('spec.source', why))
  else if (byName && volume === '') errors.add(required(path, 'must specify non empty persistentVolumeName'))
  else if (inline)
    errors.add(...validateInlineVolume('spec.source.inlineVolumeSpec', fieldsAt(source, 'inlineVolumeSpec')!))
  errors.add(...checked('spec.nodeName', stringAt(spec, 'nodeName'), isDNSSubdomain))
  const metadata = Object.entries(mapAt(status, 'attachmentMetadata'))
  if (metadata.reduce((sum, [key, value]) => sum + utf8Length(key) + utf8Length(value), 0) > MAX_METADATA) {
    errors.add(tooLong('status.attachmentMetadata', MAX_METADATA))
  }
  for (const name of ['attachError', 'detachError']) {
    errors.add(...validateVolumeError(`status.${name}`, fieldsAt(status, name)))
  }
  if (byName) errors.add(...checked(path, volume, isDNSSubdomain))
  return errors.all
}

function validateVolumeError(path: string, error: Fields | undefined): FieldError[] {
  const code = numberAt(error, 'errorCode') ?? 0
  return [
    ...(utf8Length(stringAt(error, 'message')) > MAX_MESSAGE ? [tooLong(`${path}.message`, MAX_MESSAGE)] : []),
    ...isUnixId(code).map((text) => invalid(`${path}.errorCode`, code, text)),
  ]
}

export const csiNode: KindRecord = {
  group: 'storage.k8s.io',
  resource: 'csinodes',
  gatedFields: { CSIControllerGetNodeInfo: ['spec.driverRegistrations'] },
  allowUnconditionalUpdate: false,
  answersDeleted: true,
  statusKeepsMetadata: true,
  table: { cells: (node, now) => [nameOf(node), node.at('spec', 'drivers').list().length, ageOf(node, now)] },
  prepareForCreate: dropStorageHealth,
  prepareForUpdate: dropStorageHealth,
  validate: validateNode,
  validateUpdate: (object, current, context) =>
    isMain(context) ? [...validateNode(object), ...changedDrivers(object, current)] : [],
}

/** Clears a CSINode's status, because the status requires the `CSIVolumeHealth` feature gate, which is disabled. */
function dropStorageHealth(object: KubeObject): void {
  object['status'] = {}
}

function validateNode(object: KubeObject): FieldError[] {
  const drivers = listAt(specOf(object), 'drivers')
  const names = drivers.map((driver) => stringAt(driver, 'name'))
  const repeated = duplicateIndexes(names)
  return drivers.flatMap((driver, i) => {
    const path = `spec.drivers[${i}]`
    const id = stringAt(driver, 'nodeID')
    const errors = validateDriverName(`${path}.name`, names[i]!)
    if (id === '') errors.push(required(`${path}.nodeID`, ''))
    if (utf8Length(id) > MAX_NODE_ID) {
      errors.push(invalid(`${path}.nodeID`, id, `must be ${MAX_NODE_ID} characters or less`))
    }
    errors.push(...nonNegative(`${path}.allocatable.count`, numberAt(fieldsAt(driver, 'allocatable'), 'count')))
    if (repeated.has(i)) errors.push(duplicate(`${path}.name`, names[i]))
    return [...errors, ...validateTopologyKeys(path, stringsAt(driver, 'topologyKeys'))]
  })
}

function validateTopologyKeys(path: string, keys: readonly string[]): FieldError[] {
  const repeated = duplicateIndexes(keys)
  return keys.flatMap((key, i) => [
    ...(key === '' ? [required(path, '')] : []),
    ...(repeated.has(i) ? [duplicate(path, key)] : []),
    ...qualifiedName(path, key),
  ])
}

/** Rejects changes to a CSINode's existing driver entries. Only `allocatable` may change. */
function changedDrivers(object: KubeObject, current: KubeObject): FieldError[] {
  const rest = (driver: Fields): Fields => ({ ...driver, allocatable: undefined })
  const drivers = listAt(specOf(object), 'drivers')
  return listAt(specOf(current), 'drivers').flatMap((before) =>
    drivers
      .filter((driver) => driver['name'] === before['name'])
      .flatMap((driver) => immutableInternal('spec.drivers', 'storage.CSINodeDriver', rest(driver), rest(before))),
  )
}

export const csiStorageCapacity: KindRecord = {
  group: 'storage.k8s.io',
  resource: 'csistoragecapacities',
  allowUnconditionalUpdate: false,
  validate: validateCapacity,
  validateUpdate: (object, current) => [
    ...validateCapacity(object),
    ...['nodeTopology', 'storageClassName'].flatMap((name) => immutable(name, object[name], current[name])),
  ],
  warnings: (object) => nodeSelectorWarnings('nodeTopology', fieldsAt(object, 'nodeTopology')),
}

function validateCapacity(object: KubeObject): FieldError[] {
  const [capacity, className] = [stringAt(object, 'capacity'), stringAt(object, 'storageClassName')]
  return [
    ...validateLabelSelector('nodeTopology', fieldsAt(object, 'nodeTopology')),
    ...(className === '' ? [required('storageClassName', '')] : checked('storageClassName', className, isDNSSubdomain)),
    ...(capacity === '' ? [] : nonNegativeQuantity('capacity', capacity)),
  ]
}
