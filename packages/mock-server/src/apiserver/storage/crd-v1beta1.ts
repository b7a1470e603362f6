type Fields = Readonly<Record<string, unknown>>

/**
 * The CRD fields that v1beta1 sets once in `spec` for all versions. Each maps to its name in v1's `spec.versions[]`.
 */
const SHARED = {
  validation: 'schema',
  subresources: 'subresources',
  additionalPrinterColumns: 'additionalPrinterColumns',
  selectableFields: 'selectableFields',
} as const

/**
 * Converts a CRD from `apiextensions.k8s.io/v1beta1` to v1, without mutating the input. kube-apiserver no longer serves
 * v1beta1, but still stores CRDs in it (`apiextensions-apiserver: pkg/apis/apiextensions/{v1,v1beta1}/conversion.go`).
 */
export function crdFromV1beta1(crd: Fields): Fields {
  const spec = fields(crd['spec'])
  const { version, versions, conversion, preserveUnknownFields = true, ...rest } = spec
  const shared: Record<string, unknown> = {}
  for (const [name, versioned] of Object.entries(SHARED)) {
    if (rest[name] !== undefined) shared[versioned] = rest[name]
    delete rest[name]
  }
  const all = Array.isArray(versions) && versions.length > 0 ? (versions as unknown[]) : singleVersion(version)
  return {
    ...crd,
    apiVersion: 'apiextensions.k8s.io/v1',
    spec: {
      ...rest,
      versions: all.map((each) => versionFromV1beta1({ ...shared, ...fields(each) })),
      ...(conversion !== undefined && { conversion: conversionFromV1beta1(fields(conversion)) }),
      preserveUnknownFields,
    },
  }
}

function singleVersion(name: unknown): Fields[] {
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

/** Returns the value if it is a JSON object, and otherwise an empty object. */
function fields(value: unknown): Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {}
}
