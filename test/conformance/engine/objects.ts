// Builders of the objects and requests that several groups of scenarios share.
import type { RequestStep, Step } from './scenario.ts'
import { post } from './steps.ts'

export const core = (namespace: string, resource: string): string => `/api/v1/namespaces/${namespace}/${resource}`

export const grouped = (group: string, namespace: string, resource: string): string =>
  `/apis/${group}/v1/namespaces/${namespace}/${resource}`

export const named = (name: string, spec: object, metadata: object = {}): object => ({
  metadata: { name, ...metadata },
  spec,
})

/** A pod spec with one container, which `container` extends. */
export const podSpec = (container: object = {}, spec: object = {}): object => ({
  containers: [{ name: 'c', image: 'i', ...container }],
  ...spec,
})

/** The spec of a Deployment, ReplicaSet or StatefulSet. */
export const workloadSpec = (pod: object = podSpec(), spec: object = {}): object => ({
  selector: { matchLabels: { app: 'a' } },
  template: { metadata: { labels: { app: 'a' } }, spec: pod },
  ...spec,
})

export const many = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index))

/** Creates an object from each spec in a dry run. A spec's key is the step's ID and the object's name. */
export const dryRuns = (path: string, specs: Readonly<Record<string, object>>): RequestStep[] =>
  Object.entries(specs).map(([name, spec]) => post(name, `${path}?dryRun=All`, named(name, spec)))

export const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'

/** A namespaced CRD for the kind Thing of `group`, whose `spec` has the given schema. */
export const thingCRD = (group: string, spec: object): object =>
  named(`things.${group}`, {
    group,
    scope: 'Namespaced',
    names: { plural: 'things', kind: 'Thing' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
      },
    ],
  })

/** Creates the CRD, and waits until it is served. */
export const installThings = (group: string, spec: object): Step[] => [
  post(`crd-${group}`, CRDS, thingCRD(group, spec)),
  { sleep: 3000 },
]

export const thing = (group: string, name: string, spec: object): object => ({
  apiVersion: `${group}/v1`,
  kind: 'Thing',
  ...named(name, spec),
})

export const DEVICES = '/apis/resource.k8s.io/v1'

/** The spec of a ResourceSlice. */
export const sliceSpec = (spec: object): object => ({
  driver: 'dra.example.com',
  pool: { name: 'p', resourceSliceCount: 1 },
  allNodes: true,
  ...spec,
})

/** The spec of a ResourceClaim with one request, which `exactly` extends. */
export const claimSpec = (exactly: object = {}): object => ({
  devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'c', ...exactly } }] },
})

/** A patch that allocates one device to the request of {@link claimSpec}. */
export const allocation = (result: object): object => ({
  status: {
    allocation: {
      devices: { results: [{ request: 'r', driver: 'dra.example.com', pool: 'p', device: 'd', ...result }] },
    },
  },
})
