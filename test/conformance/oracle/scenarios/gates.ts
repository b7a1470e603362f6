// Tests the behaviour that follows the emulated version. Each feature gate that changes what is stored or valid has a
// scenario with its name. The default version's real server runs them too, with the gates off.
import {
  allocation,
  claimSpec,
  core,
  CRDS,
  DEVICES,
  dryRuns,
  grouped,
  many,
  named,
  podSpec,
  sliceSpec,
  thingCRD,
  workloadSpec,
} from '../../engine/objects.ts'
import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, patch, post } from '../../engine/steps.ts'

const PODS = core('gates', 'pods')
const SLICES = `${DEVICES}/resourceslices`
const NODES = '/api/v1/nodes'

const gate = (name: string, steps: readonly Step[]): Scenario => ({
  name: `gate-${name}`,
  steps: [ns('gates'), ...steps],
})

const withVolume = (source: object): object => podSpec({}, { volumes: [{ name: 'v', ...source }] })

function volumeOwners(): Step[] {
  const owned = (user: number): object => {
    const items = [{ key: 'k', path: 'k', user }]
    const files = [{ path: 'f', fieldRef: { fieldPath: 'metadata.name' }, user }]
    const sources = [
      { secret: { name: 's', items } },
      { downwardAPI: { items: files } },
      { serviceAccountToken: { path: 't', user } },
      { clusterTrustBundle: { name: 'b', path: 'b', user } },
      { podCertificate: { signerName: 'example.com/s', keyType: 'ED25519', keyPath: 'p', user } },
    ]
    const volumes = [
      { name: 'a', secret: { secretName: 's', defaultUser: user, items } },
      { name: 'b', configMap: { name: 'c', defaultUser: user, items } },
      { name: 'c', downwardAPI: { defaultUser: user, items: files } },
      { name: 'd', projected: { defaultUser: user, sources } },
    ]
    return podSpec({}, { serviceAccountName: 'a', volumes })
  }
  return dryRuns(PODS, { valid: owned(1000), root: owned(0), negative: owned(-1), large: owned(2 ** 31) })
}

function stopSignals(): Step[] {
  const stopped = (stopSignal: string, name?: string): object =>
    podSpec({ lifecycle: { stopSignal } }, name === undefined ? {} : { os: { name } })
  const sidecar = { name: 's', image: 'i', restartPolicy: 'Always', lifecycle: { stopSignal: 'SIGHUP' } }
  return [
    ...dryRuns(PODS, {
      linux: stopped('SIGRTMIN+3', 'linux'),
      windows: stopped('SIGKILL', 'windows'),
      'no-os': stopped('SIGUSR1'),
      'empty-os': stopped('SIGUSR1', ''),
      'unknown-signal': stopped('TERM', 'linux'),
      'linux-signal-on-windows': stopped('SIGUSR1', 'windows'),
      sidecar: podSpec({}, { initContainers: [sidecar] }),
    }),
    ...dryRuns(grouped('apps', 'gates', 'deployments'), { template: workloadSpec(stopped('SIGUSR1', 'linux')) }),
  ]
}

function httpProtocols(): Step[] {
  const probed = (httpGet: object): object => podSpec({ livenessProbe: { httpGet: { port: 80, ...httpGet } } })
  const handler = { httpGet: { port: 80 } }
  const everywhere = {
    livenessProbe: handler,
    readinessProbe: handler,
    startupProbe: handler,
    lifecycle: { postStart: handler, preStop: handler },
  }
  const sidecar = { name: 's', image: 'i', restartPolicy: 'Always', ...everywhere }
  const applied = { apiVersion: 'v1', kind: 'Pod', ...named('applied', probed({})) }
  return [
    ...dryRuns(PODS, {
      defaults: podSpec(everywhere, { initContainers: [sidecar] }),
      http2: probed({ protocol: 'HTTP2' }),
      unknown: probed({ protocol: 'HTTP3' }),
      'http2-with-tls': probed({ protocol: 'HTTP2', scheme: 'HTTPS' }),
      'http2-with-host': probed({ protocol: 'HTTP2', host: 'example.com' }),
      hook: podSpec({ lifecycle: { preStop: { httpGet: { port: 80, protocol: '' } } } }),
    }),
    ...dryRuns(grouped('apps', 'gates', 'deployments'), {
      template: workloadSpec(probed({})),
      'http2-template': workloadSpec(probed({ protocol: 'HTTP2' })),
    }),
    patch('apply', `${PODS}/applied?fieldManager=a`, 'apply', applied),
    patch('apply-again', `${PODS}/applied?fieldManager=a`, 'apply', applied),
    patch('replace-containers', `${PODS}/applied`, 'merge', { spec: probed({}) }),
  ]
}

function grpcModes(): Step[] {
  const probed = (grpc: object): object => podSpec({ readinessProbe: { grpc: { port: 80, ...grpc } } })
  return dryRuns(PODS, { unset: probed({}), tls: probed({ mode: 'TLS' }), unknown: probed({ mode: 'tls' }) })
}

function initContainerLimits(): Step[] {
  const limited = (memory: string, more: object = {}): object => {
    const resources = { requests: { memory: '1Mi' }, limits: { memory } }
    const initContainers = [{ name: 'i', image: 'i', resources, ...more }]
    return podSpec({}, { resources: { limits: { memory: '1Gi' } }, initContainers })
  }
  return [
    ...dryRuns(PODS, {
      equal: limited('1Gi'),
      above: limited('2Gi'),
      sidecar: limited('2Gi', { restartPolicy: 'Always' }),
    }),
    ...dryRuns(grouped('apps', 'gates', 'deployments'), { template: workloadSpec(limited('2Gi')) }),
  ]
}

function volumeResizes(): Step[] {
  const memory = { name: 'm', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } }
  const disk = { name: 'd', emptyDir: { sizeLimit: '1Mi' } }
  const resize = (id: string, volumes: readonly object[], pod = 'a'): Step =>
    patch(id, `${PODS}/${pod}/resize?dryRun=All`, 'merge', { spec: { volumes } })
  const grown = { name: 'm', emptyDir: { medium: 'Memory', sizeLimit: '2Mi' } }
  const node = { metadata: { name: 'n' }, status: { allocatable: { cpu: '1', memory: '1Gi' } } }
  const declared = { status: { declaredFeatures: ['InPlacePodVerticalScalingMemoryBackedVolumes'] } }
  return [
    post('pod', PODS, named('a', podSpec({}, { volumes: [memory, disk] }))),
    resize('grow', [grown, disk]),
    resize('remove-limit', [{ name: 'm', emptyDir: { medium: 'Memory' } }, disk]),
    resize('negative', [{ name: 'm', emptyDir: { medium: 'Memory', sizeLimit: '-1' } }, disk]),
    resize('grow-disk', [memory, { name: 'd', emptyDir: { sizeLimit: '2Mi' } }]),
    resize('change-medium', [{ ...disk, name: 'm' }, disk]),
    resize('reorder', [disk, memory]),
    resize('remove', [memory]),
    post('node', NODES, node),
    post('bound', PODS, named('bound', podSpec({}, { nodeName: 'n', volumes: [memory] }))),
    resize('undeclared', [grown], 'bound'),
    patch('declare', `${NODES}/n/status`, 'merge', declared),
    { sleep: 500 },
    resize('declared', [grown], 'bound'),
  ]
}

function resizePreemption(): Step[] {
  const policy = (disableResizePreemption: readonly string[]): object => ({
    podPreemptionPolicy: { disableResizePreemption },
  })
  return [
    ...dryRuns(NODES, {
      valid: policy(['example.com/a', 'b']),
      invalid: policy(['a b']),
      repeated: policy(['a', 'a']),
      many: policy(many(21, (i) => `a${i}`)),
    }),
    post('node', NODES, named('n', {})),
    patch('set', `${NODES}/n`, 'merge', { spec: policy(['a']) }),
    patch('set-invalid', `${NODES}/n`, 'merge', { spec: policy(['a b']) }),
  ]
}

function recreateStrategy(): Step[] {
  const sets = grouped('apps', 'gates', 'statefulsets')
  const updated = (updateStrategy: object): object => workloadSpec(podSpec(), { updateStrategy })
  const recreate = { type: 'Recreate' }
  return [
    post('set', sets, named('a', workloadSpec())),
    ...dryRuns(sets, {
      recreate: updated(recreate),
      'with-rolling-update': updated({ ...recreate, rollingUpdate: { partition: 1 } }),
      unknown: updated({ type: 'Replace' }),
    }),
    patch('keep-rolling-update', `${sets}/a`, 'merge', { spec: { updateStrategy: recreate } }),
    patch('change', `${sets}/a`, 'merge', { spec: { updateStrategy: { ...recreate, rollingUpdate: null } } }),
  ]
}

function fractionalCapacities(): Step[] {
  const slice = (requestPolicy: object): object =>
    sliceSpec({
      devices: [{ name: 'd', allowMultipleAllocations: true, capacity: { c: { value: '10', requestPolicy } } }],
    })
  return dryRuns(SLICES, {
    'on-step': slice({ default: '1500m', validRange: { min: '500m', max: '3', step: '500m' } }),
    'off-step': slice({ default: '1200m', validRange: { min: '1', step: '500m' } }),
    'below-milli': slice({ default: '1', validRange: { min: '1u' } }),
    'close-values': slice({ default: '100m', validValues: ['100m', '200m'] }),
    'equal-values': slice({ default: '500m', validValues: ['500m', '0.5'] }),
  })
}

function listAttributes(): Step[] {
  const device = (attributes: object, name = 'd'): object => ({ name, attributes })
  const slice = (attributes: object): object => sliceSpec({ devices: [device(attributes)] })
  const selecting = (expression: string): object => ({ selectors: [{ cel: { expression } }] })
  const attribute = 'device.attributes["example.com"].a'
  return [
    ...dryRuns(SLICES, {
      lists: slice({ a: { ints: [1] }, b: { bools: [true] }, c: { strings: ['x'] }, d: { versions: ['1.0.0'] } }),
      'list-and-value': slice({ a: { int: 1, ints: [1] } }),
      'empty-list': slice({ a: { ints: [] } }),
      'long-string': slice({ a: { strings: ['x', 'x'.repeat(65)] } }),
      'invalid-version': slice({ a: { versions: ['1.0.0', '1'] } }),
      'many-values': slice({ a: { ints: many(49, (i) => i) } }),
      'many-devices': sliceSpec({ devices: many(65, (i) => device(i === 0 ? { a: { ints: [1] } } : {}, `d${i}`)) }),
    }),
    ...dryRuns(`${DEVICES}/deviceclasses`, {
      'select-value': selecting(attribute),
      'select-exists': selecting(`${attribute}.exists(x, x == 1)`),
      'select-includes': selecting(`${attribute}.includes(1)`),
      'select-list': selecting(`[${attribute}]`),
      'select-dyn': selecting('dyn(true)'),
    }),
  ]
}

function nodeOperations(): Step[] {
  const claims = grouped('resource.k8s.io', 'gates', 'resourceclaims')
  const cases = {
    all: ['*'],
    both: ['NodePrepareResources', 'NodeUnprepareResources'],
    'only-prepare': ['NodePrepareResources'],
    unknown: ['Other'],
    repeated: ['*', '*'],
  }
  return [
    post('claim', claims, named('a', claimSpec())),
    ...Object.entries(cases).flatMap(([name, skipNodeOperations]) => [
      ...dryRuns(SLICES, { [name]: sliceSpec({ skipNodeOperations }) }),
      patch(`allocate-${name}`, `${claims}/a/status?dryRun=All`, 'merge', allocation({ skipNodeOperations })),
    ]),
  ]
}

/** A new expression may use only the functions of the release before the emulated one. */
function newestFunctions(): Step[] {
  const admission = '/apis/admissionregistration.k8s.io/v1'
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }]
  const hook = { name: 'a.example.com', clientConfig: { url: 'https://127.0.0.1' }, sideEffects: 'None' }
  const expressions = { includes: '[1, 2].includes(1)', 'is-mask': "cidr('10.0.0.0/8').isMask()" }
  return Object.entries(expressions).flatMap(([name, expression]) => [
    post(
      `crd-${name}`,
      `${CRDS}?dryRun=All`,
      thingCRD('example.com', { type: 'object', 'x-kubernetes-validations': [{ rule: expression }] }),
    ),
    ...dryRuns(`${admission}/validatingadmissionpolicies`, {
      [`policy-${name}`]: { matchConstraints: { resourceRules: rules }, validations: [{ expression }] },
    }),
    post(`webhook-${name}`, `${admission}/validatingwebhookconfigurations?dryRun=All`, {
      metadata: { name },
      webhooks: [{ ...hook, admissionReviewVersions: ['v1'], matchConditions: [{ name, expression }] }],
    }),
    ...dryRuns(`${DEVICES}/deviceclasses`, { [`selector-${name}`]: { selectors: [{ cel: { expression } }] } }),
  ])
}

const modes = { sticky: 0o1777, none: 0, large: 0o2000, negative: -1 }

export default [
  gate('AtomicWriteVolumeUserFields', volumeOwners()),
  gate('ContainerStopSignals', stopSignals()),
  gate('DRAFractionalCapacityRange', fractionalCapacities()),
  gate('DRAListTypeAttributes', listAttributes()),
  gate('DRAOptionalNodeOperations', nodeOperations()),
  gate(
    'EmptyDirVolumeMode',
    Object.entries(modes).flatMap(([name, mode]) => dryRuns(PODS, { [name]: withVolume({ emptyDir: { mode } }) })),
  ),
  gate('GRPCContainerProbeTLS', grpcModes()),
  gate('H2CContainerProbe', httpProtocols()),
  gate('InPlacePodVerticalScalingMemoryBackedVolumes', volumeResizes()),
  gate('InPlacePodVerticalScalingSchedulerPreemption', resizePreemption()),
  gate('PodLevelResourcesFixInitContainerLimits', initContainerLimits()),
  gate('StatefulSetRecreateStrategy', recreateStrategy()),
  { name: 'newest-cel-functions', steps: newestFunctions() },
] satisfies Scenario[]
