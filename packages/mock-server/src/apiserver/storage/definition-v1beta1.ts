type Fields = Readonly<Record<string, unknown>>

/** What v1beta1 says once for all versions where they agree. */
const SHARED = {
  validation: 'schema',
  subresources: 'subresources',
  additionalPrinterColumns: 'additionalPrinterColumns',
  selectableFields: 'selectableFields',
} as const

/**
 * A CustomResourceDefinition of `apiextensions.k8s.io/v1beta1` in v1: kube-apiserver serves that version no more,
 * and still stores in it (`apiextensions-apiserver: pkg/apis/apiextensions/{v1,v1beta1}/conversion.go`). The input
 * is not changed.
 */
export function definitionFromV1beta1(definition: Fields): Fields {
  const spec = fields(definition['spec'])
  const { version, versions, conversion, preserveUnknownFields = true, ...rest } = spec
  const shared: Record<string, unknown> = {}
  for (const [name, versioned] of Object.entries(SHARED)) {
    if (rest[name] !== undefined) shared[versioned] = rest[name]
    delete rest[name]
  }
  const all = Array.isArray(versions) && versions.length > 0 ? (versions as unknown[]) : alone(version)
  return {
    ...definition,
    apiVersion: 'apiextensions.k8s.io/v1',
    spec: {
      ...rest,
      versions: all.map((each) => versionFromV1beta1({ ...shared, ...fields(each) })),
      ...(conversion !== undefined && { conversion: conversionFromV1beta1(fields(conversion)) }),
      preserveUnknownFields,
    },
  }
}

function alone(name: unknown): Fields[] {
  return typeof name === 'string' && name !== '' ? [{ name, served: true, storage: true }] : []
}

function versionFromV1beta1(version: Fields): Fields {
  const { additionalPrinterColumns: columns } = version
  if (!Array.isArray(columns)) return version
  const renamed = columns.map((column) => {
    const { JSONPath: jsonPath, ...rest } = fields(column)
    return { ...rest, jsonPath }
  })
  return { ...version, additionalPrinterColumns: renamed }
}

function conversionFromV1beta1({ webhookClientConfig, conversionReviewVersions, ...rest }: Fields): Fields {
  if (webhookClientConfig === undefined && conversionReviewVersions === undefined) return rest
  return { ...rest, webhook: { clientConfig: webhookClientConfig, conversionReviewVersions } }
}

/** An object's fields; none of what is no object. */
function fields(value: unknown): Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {}
}
