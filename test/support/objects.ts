// Minimal valid manifests. A test whose point is an object's details builds that object itself.

type Manifest<Kind extends string, Fields> = { apiVersion: string; kind: Kind; metadata: { name: string } } & Fields

/** A Pod with one container, whose name and image are `app`. */
export function pod(name: string, spec: object = {}, metadata: object = {}): Manifest<'Pod', { spec: object }> {
  const containers = [{ name: 'app', image: 'app' }]
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, ...metadata }, spec: { containers, ...spec } }
}

export function configMap(
  name: string,
  metadata: object = {},
  data?: Record<string, string>,
): Manifest<'ConfigMap', { data?: Record<string, string> }> {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...metadata }, ...(data && { data }) }
}

/** A Deployment whose pods have the label `app=NAME` and one container, `c`. */
export function deployment(
  name: string,
  image = 'web',
  spec: object = {},
  container: object = {},
): Manifest<'Deployment', { spec: object }> {
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image, ...container }] } }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  }
}

interface CrdOptions {
  /** @default 'example.com' */
  readonly group?: string
  /** Default: the kind in lower case, followed by `s`. */
  readonly plural?: string
  /** @default 'Namespaced' */
  readonly scope?: string
  /** Each entry overrides the fields of a served storage version `v1`, whose schema accepts any object. */
  readonly versions?: readonly object[]
}

export function crd(kind: string, options: CrdOptions = {}): Manifest<'CustomResourceDefinition', { spec: CrdSpec }> {
  const { group = 'example.com', plural = `${kind.toLowerCase()}s`, scope = 'Namespaced' } = options
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const versions = (options.versions ?? [{}]).map((own) => ({
    name: 'v1',
    served: true,
    storage: true,
    schema,
    ...own,
  }))
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: { group, scope, names: { plural, kind }, versions },
  }
}

interface CrdSpec {
  group: string
  scope: string
  names: { plural: string; kind: string }
  versions: { name: string; served: boolean; storage: boolean; schema: object }[]
}
