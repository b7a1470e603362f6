import { copyJSON, deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '@freshread/core'
import { onceForEach } from '../../lib/memoize.ts'
import { builtInSchemas } from '../../lib/schema/built-in.ts'
import { fieldsAt, stringsAt } from '../resources/fields.ts'
import type { Resource, SubresourceInfo, WebhookConversion } from '../resources/resource.ts'
import { resolveSchema, type SchemaNode } from '../../lib/schema/schema-node.ts'
import { isConditionTrue } from './definition/conditions.ts'
import { applyDefaults } from './defaulting.ts'
import { compareKubeVersions } from './kube-version.ts'
import { customPrinter } from './printer.ts'
import { scaleAccess } from './scale.ts'
import { schemaVersions, type SchemaVersion } from './schema-version.ts'
import { storageVersionHash } from './storage-version-hash.ts'
import { coerceFields, customResourceStrategy } from './strategy.ts'
import type { CustomResourceDefinition, CustomResourceDefinitionSpec, JsonSchemaProps } from './types.ts'

const allVerbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch']
const terminatingVerbs = ['delete', 'deletecollection', 'get', 'list', 'watch']
const subresourceVerbs = ['get', 'patch', 'update']

/** Returns the key, `<group>/<plural>`, that identifies a CRD's storage. All versions of the CRD share that storage. */
export function storageKeyOf(crd: CustomResourceDefinition): string {
  return `${crd.spec?.group ?? ''}/${crd.spec?.names?.plural ?? ''}`
}

/**
 * Returns one resource for each served version of a CRD, highest priority first. Returns none until the CRD is
 * established.
 *
 * @param callsWebhooks whether to call conversion webhooks; if false, a conversion changes only the apiVersion
 */
export function customResources(crd: CustomResourceDefinition, callsWebhooks: boolean): Resource[] {
  if (!isConditionTrue(crd, 'Established') || !crd.status?.acceptedNames?.plural) return []
  const versions = [...schemaVersions(crd).values()]
  const storage = versions.find(({ version }) => version.storage === true)
  if (storage === undefined) return []
  const conversion = callsWebhooks ? conversionOf(crd, storage) : undefined
  const resourceOf = onceForEach((version: SchemaVersion) =>
    customResource(crd, version, storage, { conversion, allVersions }),
  )
  const allVersions = (): Resource[] => versions.map((version) => resourceOf(version))
  return versions
    .filter(({ version }) => version.served === true)
    .sort((a, b) => compareKubeVersions(a.name, b.name))
    .map((version) => resourceOf(version))
}

function conversionOf(crd: CustomResourceDefinition, storage: SchemaVersion): WebhookConversion | undefined {
  const { group = '', conversion, preserveUnknownFields = false } = crd.spec ?? {}
  if (conversion?.strategy !== 'Webhook') return undefined
  const versions = schemaVersions(crd)
  const readers = new Map(
    [...versions.values()].map((version) => {
      const apiVersion = `${group}/${version.name}`
      return [apiVersion, versionReader(versions, version, apiVersion, { preserveUnknownFields, withDefaults: true })]
    }),
  )
  return {
    client: fieldsAt(conversion.webhook, 'clientConfig'),
    reviewVersions: stringsAt(conversion.webhook, 'conversionReviewVersions'),
    storageApiVersion: `${group}/${storage.name}`,
    read: (object) => readers.get(object.apiVersion ?? '')?.(object) ?? object,
  }
}

function customResource(
  crd: CustomResourceDefinition,
  version: SchemaVersion,
  storage: SchemaVersion,
  { conversion, allVersions }: Required<Pick<Resource, 'conversion' | 'allVersions'>>,
): Resource {
  const { group = '', scope } = crd.spec ?? {}
  const {
    plural = '',
    singular = '',
    shortNames = [],
    kind = '',
    listKind = '',
    categories = [],
  } = crd.status?.acceptedNames ?? {}
  const terminating = isConditionTrue(crd, 'Terminating')
  const apiVersion = `${group}/${version.name}`
  const storageApiVersion = `${group}/${storage.name}`
  const preserveUnknownFields = crd.spec?.preserveUnknownFields === true
  const fromStorage = versionReader(schemaVersions(crd), version, apiVersion, {
    preserveUnknownFields,
    // With a conversion webhook, skip defaulting here. `conversion.read` has already applied the stored version's
    // defaults before calling the webhook, and no other defaults apply.
    withDefaults: conversion === undefined,
  })
  const { scale } = version.subresources
  const warnings = deprecationWarnings(crd.spec ?? {}, version)
  let schema: SchemaNode | undefined
  return {
    group,
    version: version.name,
    resource: plural,
    kind,
    listKind,
    singular,
    shortNames,
    categories,
    namespaced: scope === 'Namespaced',
    verbs: terminating ? terminatingVerbs : allVerbs,
    subresources: subresourcesOf(group, kind, version),
    storageVersionHash:
      storage.version.served === true
        ? storageVersionHash(group, storage.name, crd.spec?.names?.kind ?? '')
        : undefined,
    storagePrefix: `/${group}/${plural}`,
    storageKey: storageKeyOf(crd),
    storageApiVersion,
    strategy: customResourceStrategy(crd, version.name, { read: fromStorage }),
    printer: customPrinter(version.version.additionalPrinterColumns),
    ...(scale !== undefined && { scale: scaleAccess(scale) }),
    ...(warnings.length > 0 && { requestWarnings: warnings }),
    builtIn: false,
    isRedefined: (crd.metadata.generation ?? 1) > 1,
    allVersions,
    fromStorage,
    prune: versionReader(schemaVersions(crd), version, apiVersion, { preserveUnknownFields, withDefaults: false }),
    ...(conversion && { conversion }),
    // After admission, upstream prunes an object only as part of converting it to the storage version. A request in the
    // storage version needs no conversion, so any unknown fields that mutating admission added are stored.
    ...(conversion === undefined &&
      version !== storage && {
        pruneForStorage: versionReader(schemaVersions(crd), storage, storageApiVersion, {
          preserveUnknownFields,
          withDefaults: false,
        }),
      }),
    toStorage: (object) =>
      conversion !== undefined || object.apiVersion === storageApiVersion
        ? object
        : { ...object, apiVersion: storageApiVersion },
    get schema(): SchemaNode | undefined {
      return (schema ??= schemaNode(version.schema))
    },
  }
}

function subresourcesOf(group: string, kind: string, version: SchemaVersion): ReadonlyMap<string, SubresourceInfo> {
  const subresources = new Map<string, SubresourceInfo>()
  if (version.hasStatus) {
    subresources.set('status', { name: 'status', kind, group, version: version.name, verbs: subresourceVerbs })
  }
  if (version.subresources.scale !== undefined) {
    subresources.set('scale', {
      name: 'scale',
      kind: 'Scale',
      group: 'autoscaling',
      version: 'v1',
      verbs: subresourceVerbs,
    })
  }
  return subresources
}

/** The schema for patches, managed fields and OpenAPI documents, with `apiVersion`, `kind` and `metadata` added. */
function schemaNode(schema: JsonSchemaProps | undefined): SchemaNode | undefined {
  if (schema === undefined) return undefined
  const text = { type: 'string' }
  return resolveSchema(
    {
      ...schema,
      properties: {
        ...schema.properties,
        apiVersion: text,
        kind: text,
        metadata: { $ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta' },
      },
    },
    builtInSchemas(),
  )
}

/**
 * Returns a function that converts a stored object to `version`. The function first prunes the object with the current
 * schema of the version in which it was stored, because that schema may have changed since the write. With
 * `withDefaults`, that schema's defaults are applied too. The function then sets the apiVersion, and prunes the fields
 * that `version` does not have.
 */
function versionReader(
  versions: ReadonlyMap<string, SchemaVersion>,
  version: SchemaVersion,
  apiVersion: string,
  { preserveUnknownFields, withDefaults }: { readonly preserveUnknownFields: boolean; readonly withDefaults: boolean },
): (object: KubeObject) => KubeObject {
  // Stored objects are immutable, so the result can be cached.
  return onceForEach((object) => {
    const { metadata, ...fields } = object
    const copy: KubeObject = { ...copyJSON(fields), metadata: { ...metadata } }
    const written = versions.get((object.apiVersion ?? '').replace(/^.*\//, '')) ?? version
    coerceFields(copy, written, preserveUnknownFields, { dropInvalidFields: true })
    if (withDefaults) applyDefaults(copy, written.schema)
    if (object.apiVersion === apiVersion) return deepEqual(copy, object) ? object : copy
    copy.apiVersion = apiVersion
    coerceFields(copy, version, preserveUnknownFields)
    return copy
  })
}

/**
 * The warning for requests to a deprecated version
 * (`pkg/apiserver: customresource_handler.go: defaultDeprecationWarning`).
 */
function deprecationWarnings(spec: CustomResourceDefinitionSpec, { name, version }: SchemaVersion): readonly string[] {
  if (version.deprecated !== true) return []
  if (version.deprecationWarning !== undefined) return [version.deprecationWarning]
  const { group = '', names = {}, versions = [] } = spec
  const { kind = '' } = names
  const [better] = versions
    .filter((other) => other.served === true && other.deprecated !== true)
    .map((other) => other.name ?? '')
    .filter((other) => compareKubeVersions(other, name) < 0)
    .sort(compareKubeVersions)
  const text = `${group}/${name} ${kind} is deprecated`
  return [better === undefined ? text : `${text}; use ${group}/${better} ${kind}`]
}
