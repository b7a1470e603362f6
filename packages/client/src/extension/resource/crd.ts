import { CONSOLE, logWarning } from '../../lib/warnings.ts'
import type { CustomResourceDefinitionVersion } from '../../types.ts'
import { hasConversion } from '../webhooks/conversion.ts'
import type { ValidResource } from './options.ts'
import type { DefinedResource, Version } from './resource-types.ts'
import { isOptional } from './schema/standard-schema.ts'
import { structuralSchema } from './schema/structural.ts'

/** Builds the CRD, without its conversion settings. */
export function buildCrd(resource: ValidResource): DefinedResource['crd'] {
  const { group, kind, plural, singular = kind.toLowerCase(), shortNames, categories, scope, storage } = resource
  const names = { kind, listKind: `${kind}List`, plural, singular, shortNames, categories }
  const versions = Object.entries(resource.versions).map(([name, version]) => crdVersion(name, version, storage))
  warnOfUnconverted(resource)
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: { group, names, scope, versions },
  }
  // Copy through JSON to drop undefined fields, and so that no object is shared with the options or within the CRD.
  return JSON.parse(JSON.stringify(crd)) as DefinedResource['crd']
}

/**
 * Warns about unserved versions that have no conversion functions. This is not an error, because only the cluster knows
 * whether any stored object would lose fields.
 */
function warnOfUnconverted({ kind, storage, versions }: ValidResource): void {
  for (const [name, version] of Object.entries(versions)) {
    if (version.served !== false || hasConversion(version) || name === storage) continue
    logWarning(
      CONSOLE,
      'unconverted version',
      `${kind} ${name} is not served and has no conversion functions, so an object stored as ${name} loses ` +
        `every field that ${storage} lacks. Keep its original schema and functions until migrateStorage() has run, ` +
        'and then remove the version.',
    )
  }
}

function crdVersion(name: string, version: Version, storage: string): CustomResourceDefinitionVersion {
  const { columns, validations, scale, selectableFields, served = true, deprecated } = version
  const spec = structuralSchema(version.spec, `versions.${name}.spec`)
  const status = version.status === undefined ? undefined : structuralSchema(version.status, `versions.${name}.status`)
  const openAPIV3Schema = {
    type: 'object',
    properties: {
      apiVersion: { type: 'string' },
      kind: { type: 'string' },
      metadata: { type: 'object' },
      spec,
      ...(status && { status }),
    },
    ...(!('default' in spec) && !isOptional(version.spec) && { required: ['spec'] }),
    ...(validations && { 'x-kubernetes-validations': [...validations] }),
  }
  return {
    name,
    served,
    storage: name === storage,
    ...(deprecated && { deprecated: true }),
    ...(deprecated && deprecated !== true && { deprecationWarning: deprecated }),
    schema: { openAPIV3Schema },
    ...(status && { subresources: { status: {}, ...(scale && { scale }) } }),
    ...(columns && { additionalPrinterColumns: [...columns] }),
    ...(selectableFields && { selectableFields: selectableFields.map((jsonPath) => ({ jsonPath })) }),
  }
}
