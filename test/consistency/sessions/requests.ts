import type { KubeObject } from '@freshread/core'
import { KINDS, type Step, type Target } from './script.ts'

/** The values of the `tier` label. Selectors match the first. */
const TIERS = ['gold', 'silver']
const JSON_TYPE = { 'content-type': 'application/json' }
const MERGE = { 'content-type': 'application/merge-patch+json' }
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' }

/** A request for a client to send. */
export interface RequestSpec {
  readonly method: string
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string
}

/** Key of an object in the storage. */
export const keyOf = ({ resource, namespace, name }: Target): string => `/registry/${resource}/${namespace}/${name}`
/** The storage prefix of a resource. */
export const collectionOf = ({ resource }: Target): string => `/registry/${resource}/`

const urlOf = ({ resource, namespace }: Target): string => `${KINDS[resource].api}/namespaces/${namespace}/${resource}`

const query = (parameters: Readonly<Record<string, string>>): string => {
  const given = Object.entries(parameters).filter(([, value]) => value !== '')
  return given.length === 0 ? '' : `?${new URLSearchParams(given)}`
}

export function getRequest({ target, version, table }: Extract<Step, { do: 'get' }>): RequestSpec {
  return {
    method: 'GET',
    path: `${urlOf(target)}/${target.name}${query({ resourceVersion: version })}`,
    headers: table ? TABLE : {},
  }
}

/** Builds the request for a list's first page or, with `continueToken`, a later page. */
export function listRequest(step: Extract<Step, { do: 'list' }>, continueToken = ''): RequestSpec {
  const { target, everywhere, version, selector, limit, table } = step
  return {
    method: 'GET',
    path:
      (everywhere ? `${KINDS[target.resource].api}/${target.resource}` : urlOf(target)) +
      query({
        ...(selector === 'label' && { labelSelector: `tier=${TIERS[0]}` }),
        ...(selector === 'name' && { fieldSelector: `metadata.name=${target.name}` }),
        limit: limit === 0 ? '' : String(limit),
        ...(continueToken === '' ? { resourceVersion: version } : { continue: continueToken }),
      }),
    headers: table ? TABLE : {},
  }
}

/** Returns a predicate for the objects that a list step selects. */
export function selects({ selector, target }: Extract<Step, { do: 'list' }>): (object: KubeObject) => boolean {
  return ({ metadata }) =>
    selector === 'label' ? metadata.labels?.['tier'] === TIERS[0] : selector !== 'name' || metadata.name === target.name
}

/** Builds a request that watches a namespace. If `from` is 'known', the watch resumes from the version `known`. */
export function watchRequest({ target, from, initial }: Extract<Step, { do: 'watch' }>, known: string): RequestSpec {
  const resourceVersion = from === 'known' ? known : from
  return {
    method: 'GET',
    path:
      urlOf(target) +
      query({
        watch: '1',
        allowWatchBookmarks: '1',
        resourceVersion,
        ...(initial && from !== 'known' && { sendInitialEvents: 'true', resourceVersionMatch: 'NotOlderThan' }),
      }),
    headers: {},
  }
}

/** Builds a write that stores `mark` in the object. `seen` is an update's resourceVersion precondition, or `''`. */
export function writeRequest({ how, target }: Extract<Step, { do: 'write' }>, mark: number, seen: string): RequestSpec {
  const { apiVersion, kind, rest } = KINDS[target.resource]
  const collection = urlOf(target)
  const object = `${collection}/${target.name}`
  const metadata = {
    name: target.name,
    labels: { tier: TIERS[mark % TIERS.length] },
    annotations: { mark: String(mark) },
  }
  const whole = { apiVersion, kind, metadata, ...rest }
  const send = (method: string, path: string, headers: RequestSpec['headers'], body: unknown): RequestSpec => ({
    method,
    path,
    headers,
    body: JSON.stringify(body),
  })
  switch (how) {
    case 'create':
      return send('POST', collection, JSON_TYPE, whole)
    case 'dry run':
      return send('POST', `${collection}?dryRun=All`, JSON_TYPE, whole)
    case 'update':
      return send('PUT', object, JSON_TYPE, {
        ...whole,
        metadata: { ...metadata, ...(seen !== '' && { resourceVersion: seen }) },
      })
    case 'overwrite':
      return send('PUT', object, JSON_TYPE, whole)
    case 'patch':
      return send('PATCH', object, MERGE, { metadata })
    case 'patch nothing':
      return send('PATCH', object, MERGE, {})
    case 'apply':
      return send(
        'PATCH',
        `${object}?fieldManager=test&force=true`,
        { 'content-type': 'application/apply-patch+yaml' },
        whole,
      )
    case 'hold':
      return send('PATCH', object, MERGE, { metadata: { finalizers: ['example.com/held'] } })
    case 'release':
      return send('PATCH', object, MERGE, { metadata: { finalizers: null } })
    case 'delete':
      return { method: 'DELETE', path: object, headers: {} }
    case 'delete all':
      return { method: 'DELETE', path: collection, headers: {} }
    case 'scale':
      return send('PATCH', `${object}/scale`, MERGE, { spec: { replicas: mark } })
    case 'bind':
      return send('POST', `${object}/binding`, JSON_TYPE, {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { name: target.name },
        target: { kind: 'Node', name: `node-${mark}` },
      })
    case 'evict':
      return send('POST', `${object}/eviction`, JSON_TYPE, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: target.name },
      })
  }
}
