import { setOwn } from '@freshread/core/apiserver'
import { memoize } from '../../../lib/memoize.ts'
import { defaultTo, defaultZero, ensureFields, fieldsAt, stringAt, type Fields } from '../../resources/fields.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { defaultPullPolicy } from './image-tag.ts'
import type { Defaulters } from './defaulter.ts'

const DEFAULT_MODE = 0o644
const MILLI = 1_000_000n

/**
 * Defaulters for the Go types that several kinds share (`pkg/apis/GROUP/VERSION/defaults.go`). A defaulter should set
 * fields in the Go struct's order where possible, so that `applyDefaults` does not have to reorder them.
 */
export const sharedDefaults: Defaulters = {
  'api.core.v1.ResourceList': (list) => {
    for (const name in list) {
      const amount = list[name] as string
      const rounded = roundUpToMilli(amount)
      if (rounded !== amount) setOwn(list, name, rounded)
    }
  },
  'api.core.v1.Volume': (volume) => {
    if (!Object.keys(volume).some((name) => name !== 'name' && volume[name] !== null)) volume['emptyDir'] = {}
    const image = fieldsAt(volume, 'image')
    if (image !== undefined) defaultZero(image, 'pullPolicy', defaultPullPolicy(stringAt(image, 'reference')))
  },
  'api.core.v1.Container': defaultContainer,
  'api.core.v1.EphemeralContainer': defaultContainer,
  'api.core.v1.ContainerPort': (port) => defaultZero(port, 'protocol', 'TCP'),
  'api.core.v1.PodSpec': (spec) => {
    const account = stringAt(spec, 'serviceAccountName') || stringAt(spec, 'serviceAccount')
    if (account !== '') {
      spec['serviceAccountName'] = account
      spec['serviceAccount'] = account
    }
    defaultZero(spec, 'restartPolicy', 'Always')
    defaultTo(spec, 'terminationGracePeriodSeconds', 30)
    defaultZero(spec, 'dnsPolicy', 'ClusterFirst')
    defaultTo(spec, 'securityContext', {})
    defaultZero(spec, 'schedulerName', 'default-scheduler')
  },
  'api.core.v1.Probe': (probe) => {
    defaultZero(probe, 'timeoutSeconds', 1)
    defaultZero(probe, 'periodSeconds', 10)
    defaultZero(probe, 'successThreshold', 1)
    defaultZero(probe, 'failureThreshold', 3)
  },
  'api.core.v1.GRPCAction': (action) => defaultTo(action, 'service', ''),
  'api.core.v1.HTTPGetAction': (action) => {
    defaultZero(action, 'path', '/')
    defaultZero(action, 'scheme', 'HTTP')
  },
  'api.core.v1.SecretVolumeSource': defaultMode,
  'api.core.v1.ConfigMapVolumeSource': defaultMode,
  'api.core.v1.DownwardAPIVolumeSource': defaultMode,
  'api.core.v1.ProjectedVolumeSource': defaultMode,
  'api.core.v1.ServiceAccountTokenProjection': (token) => defaultTo(token, 'expirationSeconds', 3600),
  'api.core.v1.HostPathVolumeSource': (source) => defaultTo(source, 'type', ''),
  'api.core.v1.ISCSIVolumeSource': (source) => defaultZero(source, 'iscsiInterface', 'default'),
  'api.core.v1.ISCSIPersistentVolumeSource': (source) => defaultZero(source, 'iscsiInterface', 'default'),
  'api.core.v1.RBDVolumeSource': defaultRbd,
  'api.core.v1.RBDPersistentVolumeSource': defaultRbd,
  'api.core.v1.ScaleIOVolumeSource': defaultScaleIo,
  'api.core.v1.ScaleIOPersistentVolumeSource': defaultScaleIo,
  'api.core.v1.AzureDiskVolumeSource': (source) => {
    defaultTo(source, 'cachingMode', 'ReadWrite')
    defaultTo(source, 'fsType', 'ext4')
    defaultTo(source, 'readOnly', false)
    defaultTo(source, 'kind', 'Shared')
  },
  'api.core.v1.FileKeySelector': (selector) => defaultTo(selector, 'optional', false),
  'api.core.v1.ObjectFieldSelector': (selector) => defaultZero(selector, 'apiVersion', 'v1'),
  'api.core.v1.PersistentVolumeClaim': (claim) => defaultZero(ensureFields(claim, 'status'), 'phase', 'Pending'),
  'api.core.v1.PersistentVolumeClaimSpec': (spec) => defaultTo(spec, 'volumeMode', 'Filesystem'),
  'api.batch.v1.PodFailurePolicyOnPodConditionsPattern': (pattern) => defaultZero(pattern, 'status', 'True'),
  'api.admissionregistration.v1.RuleWithOperations': (rule) => defaultTo(rule, 'scope', '*'),
  'api.admissionregistration.v1.NamedRuleWithOperations': (rule) => defaultTo(rule, 'scope', '*'),
  'api.admissionregistration.v1.ServiceReference': (reference) => defaultTo(reference, 'port', 443),
  'api.admissionregistration.v1.MatchResources': (match) => {
    defaultTo(match, 'matchPolicy', 'Equivalent')
    defaultTo(match, 'namespaceSelector', {})
    defaultTo(match, 'objectSelector', {})
  },
  'api.resource.v1.ExactDeviceRequest': defaultAllocation,
  'api.resource.v1.DeviceSubRequest': defaultAllocation,
  'api.resource.v1.DeviceTaint': (taint, clock) => {
    if (clock !== undefined) defaultTo(taint, 'timeAdded', timestamp(clock))
  },
  'api.resource.v1.DeviceToleration': (toleration) => defaultZero(toleration, 'operator', 'Equal'),
}

/** Rounds a quantity up to a multiple of `1m`. */
const roundUpToMilli = memoize(
  (text) => {
    const { nano, milliValue, format } = Quantity.parse(text)
    return nano % MILLI === 0n ? text : new Quantity(milliValue * MILLI, format).toString()
  },
  { most: 500, longest: 12 },
)

function defaultMode(source: Fields): void {
  defaultTo(source, 'defaultMode', DEFAULT_MODE)
}

function defaultRbd(source: Fields): void {
  defaultZero(source, 'pool', 'rbd')
  defaultZero(source, 'user', 'admin')
  defaultZero(source, 'keyring', '/etc/ceph/keyring')
}

function defaultScaleIo(source: Fields): void {
  defaultZero(source, 'storageMode', 'ThinProvisioned')
  defaultZero(source, 'fsType', 'xfs')
}

function defaultContainer(container: Fields): void {
  defaultZero(container, 'terminationMessagePath', '/dev/termination-log')
  defaultZero(container, 'terminationMessagePolicy', 'File')
  defaultZero(container, 'imagePullPolicy', defaultPullPolicy(stringAt(container, 'image')))
}

function defaultAllocation(request: Fields): void {
  defaultZero(request, 'allocationMode', 'ExactCount')
  if (request['allocationMode'] === 'ExactCount') defaultZero(request, 'count', 1)
}
