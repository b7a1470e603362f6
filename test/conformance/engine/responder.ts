/*
 * The webhooks that scenarios use. The URL path selects the response. A real server calls them over HTTPS, and the mock
 * calls them as a function.
 */

/** The base URL of the scenarios' webhooks. */
export const RESPONDER = 'https://127.0.0.1:21790'

type Fields = Readonly<Record<string, unknown>>

/** An AdmissionReview or a ConversionReview. */
export interface Review {
  readonly apiVersion?: string
  readonly kind?: string
  readonly request?: Fields & { readonly uid: string }
}

/** Admission webhooks, keyed by the first segment of the URL path. The remaining segments are their arguments. */
const ADMISSION: Readonly<Record<string, (request: Fields, ...args: readonly string[]) => Fields>> = {
  allow: () => ({ allowed: true }),
  deny: (_request, message, reason, code) => ({
    allowed: false,
    status: { ...(message && { message }), ...(reason && { reason }), ...(code && { code: Number(code) }) },
  }),
  warn: (_request, ...warnings) => ({ allowed: true, warnings }),
  /** Allows the write, and adds an audit annotation. */
  note: (_request, key = '', value) => ({ allowed: true, auditAnnotations: { [key]: value } }),
  /** Adds a label, and lists the previous label keys in an annotation. */
  label: ({ object }, name = '') => {
    const { labels, annotations } = (object as { metadata: Record<string, Fields | undefined> }).metadata
    const seen = Object.keys(labels ?? {})
      .sort()
      .join(',')
    return patched([
      { op: 'add', path: '/metadata/labels', value: { ...labels, [name]: 'x' } },
      { op: 'add', path: '/metadata/annotations', value: { ...annotations, [name]: seen } },
    ])
  },
  /** Returns a JSON Patch whose operation, path and value come from the webhook's URL. */
  patch: (_request, op, path, value) =>
    patched([{ op, path, ...(value !== undefined && { value: JSON.parse(value) }) }]),
  /** Adds a JSON value. The field's path has dots, because a real server unescapes the slashes in a webhook's URL. */
  add: (_request, path = '', value = '') =>
    patched([{ op: 'add', path: `/${path.replaceAll('.', '/')}`, value: JSON.parse(value) }]),
  /** Denies the write, and echoes the admission request in the message, without the values that vary between runs. */
  tell: ({ uid: _uid, object, oldObject, ...request }) => ({
    allowed: false,
    status: { message: JSON.stringify(sorted({ ...request, object: outline(object), oldObject: outline(oldObject) })) },
  }),
  /** Sets a field of the spec. A numeric string other than zero is converted to a number. */
  set: (_request, field, value) => patched([{ op: 'add', path: `/spec/${field}`, value: Number(value) || value }]),
  /** Allows the write, and reports its versions and its objects in warnings. */
  show: ({ kind, requestKind, resource, requestResource, subResource, object, oldObject }, name) => ({
    allowed: true,
    warnings: [
      { kind, requestKind },
      { resource, requestResource, subResource },
      { object: content(object) },
      { oldObject: content(oldObject) },
    ].map((part) => `${name}: ${JSON.stringify(sorted(part))}`),
  }),
  /** Allows the write, and reports the values at dotted paths in a warning. */
  fields: ({ object }, name, ...paths) => {
    const at = (path: string): unknown =>
      path.split('.').reduce((value, key) => (value as Fields | null)?.[key], object)
    return {
      allowed: true,
      warnings: [`${name}: ${JSON.stringify(Object.fromEntries(paths.map((path) => [path, at(path)])))}`],
    }
  },
  'patch-without-type': () => ({ allowed: true, patch: btoa('[]') }),
  'type-without-patch': () => ({ allowed: true, patchType: 'JSONPatch' }),
  'other-type': () => ({ allowed: true, patchType: 'MergePatch', patch: btoa('{}') }),
  'no-patch': () => ({ allowed: true, patchType: 'JSONPatch', patch: btoa('{"a":1}') }),
  'no-json': () => ({ allowed: true, patchType: 'JSONPatch', patch: btoa('hello') }),
  'other-uid': () => ({ allowed: true, uid: 'x' }),
}

/** Invalid webhook responses, whose kind or API version is missing or wrong. */
const INVALID_RESPONSES: Readonly<Record<string, unknown>> = {
  empty: {},
  'other-kind': { kind: 'Review', apiVersion: 'admission.k8s.io/v1', response: { allowed: true } },
  'other-version': { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1beta1', response: { allowed: true } },
}

type Spec = Readonly<Record<string, string>>

/** Converts the CronTab from the Kubernetes documentation. `v1` has `hostPort`, and `v2` has `host` and `port`. */
function converted(object: Fields, desiredAPIVersion: string): Fields {
  const { hostPort, host, port, ...spec } = (object['spec'] ?? {}) as Spec
  const [name, number] = hostPort === undefined ? [host, port] : hostPort.split(':')
  const place = desiredAPIVersion.endsWith('/v1') ? { hostPort: `${name}:${number}` } : { host: name, port: number }
  return { ...object, apiVersion: desiredAPIVersion, spec: { ...spec, ...(name !== undefined && place) } }
}

/** Like {@link converted}, and renames the label `tier` of `v1` to `layer` in `v2`. */
function relabelled(object: Fields, desiredAPIVersion: string): Fields {
  const metadata = object['metadata'] as Fields
  const { tier, layer, ...others } = (metadata['labels'] ?? {}) as Spec
  const labels = { ...others, [desiredAPIVersion.endsWith('/v1') ? 'tier' : 'layer']: tier ?? layer }
  return { ...converted(object, desiredAPIVersion), metadata: { ...metadata, labels } }
}

/** Drops `spec.cron`, to imitate a conversion that loses a field. */
function withoutCron(object: Fields): Fields {
  const { cron: _cron, ...spec } = object['spec'] as Spec
  return { ...object, spec }
}

/** Conversion webhooks, keyed by URL path. Most of them are faulty on purpose. */
const CONVERSION: Readonly<Record<string, (objects: readonly Fields[], to: string) => Fields>> = {
  convert: (objects, to) => success(objects.map((object) => converted(object, to))),
  relabel: (objects, to) => success(objects.map((object) => relabelled(object, to))),
  'convert-without-cron': (objects, to) => success(objects.map((object) => withoutCron(converted(object, to)))),
  'convert-fails': () => ({ result: { status: 'Failure', message: 'not so' } }),
  'convert-to-v1': (objects, to) => CONVERSION[to.endsWith('/v1') ? 'convert' : 'convert-fails']!(objects, to),
  'convert-silently': () => ({ result: { status: 'Failure' } }),
  'convert-none': () => success([]),
  'convert-not': (objects) => success(objects),
  'convert-kind': (objects, to) => success(objects.map((object) => ({ ...converted(object, to), kind: 'Other' }))),
  'convert-name': (objects, to) => success(renamed(objects, to, { name: 'other' })),
  'convert-labels': (objects, to) => success(renamed(objects, to, { labels: { a: 'b' }, finalizers: ['a.b/c'] })),
  'convert-bad-labels': (objects, to) => success(renamed(objects, to, { labels: { a: 'not ok' } })),
  'convert-without-metadata': (objects, to) =>
    success(objects.map((object) => ({ ...converted(object, to), metadata: undefined }))),
}

const success = (convertedObjects: readonly Fields[]): Fields => ({ convertedObjects, result: { status: 'Success' } })

const renamed = (objects: readonly Fields[], to: string, more: Fields): Fields[] =>
  objects.map((object) => ({ ...converted(object, to), metadata: { ...(object['metadata'] as Fields), ...more } }))

function patched(operations: readonly object[]): Fields {
  return { allowed: true, patchType: 'JSONPatch', patch: btoa(JSON.stringify(operations)) }
}

/** Summarizes an object as its kind, API version, name and other top-level keys. */
function outline(object: unknown): unknown {
  if (typeof object !== 'object' || object === null) return object
  const { kind, apiVersion, metadata, ...fields } = object as Record<string, Fields | undefined>
  return { kind, apiVersion, name: metadata?.['name'], has: Object.keys(fields).sort().join(',') }
}

/** The parts of an object that are the same in every run. */
function content(object: unknown): unknown {
  if (typeof object !== 'object' || object === null) return object
  const { metadata, ...fields } = object as Record<string, Fields | undefined>
  return { ...fields, labels: metadata?.['labels'] }
}

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return Object.fromEntries(entries.map(([name, part]) => [name, sorted(part)]))
}

/** Returns the response of the webhook at `path`. */
export function respond({ kind, apiVersion, request }: Review, path: string): unknown {
  // kube-apiserver 1.38 escapes the path of a webhook's URL a second time.
  const [name = '', ...args] = decodeURIComponent(path).split('/').slice(1).map(decodeURIComponent)
  if (Object.hasOwn(INVALID_RESPONSES, name)) return INVALID_RESPONSES[name]
  if (kind === 'ConversionReview') {
    const { uid, objects, desiredAPIVersion } = request!
    return { kind, apiVersion, response: { uid, ...CONVERSION[name]!(objects as Fields[], String(desiredAPIVersion)) } }
  }
  const answer = ADMISSION[name]
  if (answer === undefined) throw new Error(`no webhook at ${path}`)
  return { kind, apiVersion, response: { uid: request!.uid, ...answer(request!, ...args) } }
}
