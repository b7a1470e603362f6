import { goQuote } from '@freshread/core/apiserver'
import { trimRight } from '../../../lib/go/text.ts'
import { fieldsAt, isSet, listAt, stringAt, type Fields } from '../../resources/fields.ts'

/** A file in a volume, and the source that provides it. */
interface File {
  readonly path: string
  readonly source: string
}

/** Warns about overlapping file paths in a volume (`pkg/api/pod/warnings.go: warningsForOverlappingVirtualPaths`). */
export function pathWarnings(volume: Fields): string[] {
  const name = goQuote(stringAt(volume, 'name'))
  const warn = (what: string, files: readonly File[]): string[] =>
    overlaps(files).map((text) => `volume ${name} (${what}): overlapping paths: ${text}`)
  const warnings: string[] = []
  for (const [kind, field, title] of [
    ['configMap', 'name', 'ConfigMap'],
    ['secret', 'secretName', 'Secret'],
  ] as const) {
    const source = fieldsAt(volume, kind)
    if (source !== undefined)
      warnings.push(...warn(`${title} ${goQuote(stringAt(source, field))}`, itemsOf(source, '')))
  }
  warnings.push(...warn('DownwardAPI', itemsOf(fieldsAt(volume, 'downwardAPI'), '')))
  const sources = listAt(fieldsAt(volume, 'projected'), 'sources')
  for (const source of sources) {
    if (!Object.keys(source).some((kind) => isSet(source, kind))) {
      warnings.push(`volume ${name} (Projected) has no sources provided`)
    }
  }
  return [...warnings, ...warn('Projected', sources.flatMap(projected))]
}

function itemsOf(source: Fields | undefined, from: string): File[] {
  return listAt(source, 'items').map((item) => ({ path: stringAt(item, 'path'), source: from }))
}

function projected(source: Fields): File[] {
  for (const [kind, title] of [
    ['configMap', 'ConfigMap'],
    ['secret', 'Secret'],
  ] as const) {
    const of = fieldsAt(source, kind)
    if (isSet(of, 'items')) return itemsOf(of, `${title} ${goQuote(stringAt(of, 'name'))}`)
  }
  if (isSet(fieldsAt(source, 'downwardAPI'), 'items')) return itemsOf(fieldsAt(source, 'downwardAPI'), 'DownwardAPI')
  const token = fieldsAt(source, 'serviceAccountToken')
  if (token !== undefined) return [{ path: stringAt(token, 'path'), source: 'ServiceAccountToken' }]
  const bundle = fieldsAt(source, 'clusterTrustBundle')
  if (bundle !== undefined) {
    const name = stringAt(bundle, isSet(bundle, 'name') ? 'name' : 'signerName')
    return [{ path: stringAt(bundle, 'path'), source: `ClusterTrustBundle ${goQuote(name)}` }]
  }
  const certificate = fieldsAt(source, 'podCertificate')
  return [
    { path: stringAt(certificate, 'certificateChainPath'), source: 'PodCertificate chain' },
    { path: stringAt(certificate, 'keyPath'), source: 'PodCertificate key' },
    { path: stringAt(certificate, 'credentialBundlePath'), source: 'PodCertificate credential bundle' },
  ].filter(({ path }) => path !== '')
}

/** Describes each pair of files whose paths are equal, or where one is a parent directory of the other. */
function overlaps(files: readonly File[]): string[] {
  const seen: File[] = []
  return files.flatMap(({ path, source }) => {
    const file = { path: trimRight(path, '/'), source }
    const hidden = seen.filter(
      (other) =>
        file.path !== '' &&
        other.path !== '' &&
        (`${other.path}/`.startsWith(`${file.path}/`) || `${file.path}/`.startsWith(`${other.path}/`)),
    )
    seen.push(file)
    return hidden.map((other) => `${show(file)} with ${show(other)}`)
  })
}

function show({ path, source }: File): string {
  return source === '' ? goQuote(path) : `${goQuote(path)} (${source})`
}
