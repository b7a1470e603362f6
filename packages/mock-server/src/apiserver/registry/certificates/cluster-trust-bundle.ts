import type { KubeObject } from '@freshread/core'
import { invalid, tooLong, utf8Length, type FieldError } from '@freshread/core/apiserver'
import { pemBlocks, type PEMBlock } from '../../../lib/go/pem.ts'
import { stringAt } from '../../resources/fields.ts'
import { nameOf } from '../tables/cell-parts.ts'
import { certificateOf } from '../../../lib/validation/certificates.ts'
import { declaredImmutable } from '../validation/common.ts'
import { checked } from '../../../lib/validation/names.ts'
import { trustBundleNameProblems, validateSignerName } from '../validation/signer-name.ts'
import { selectable, specChanged, specOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

const MAX_BUNDLE = 1024 * 1024

/**
 * ClusterTrustBundles (`pkg/apis/certificates/validation`). If a bundle has a signer, the bundle's name must start with
 * the signer's name.
 */
export const clusterTrustBundle: KindRecord = {
  group: 'certificates.k8s.io',
  resource: 'clustertrustbundles',
  table: { cells: (bundle) => [nameOf(bundle), bundle.at('spec', 'signerName').nonEmpty('<none>')] },
  generation: specChanged,
  validateName: () => [],
  validate: (object) => validateTrustBundle(object, undefined),
  validateUpdate(object, current) {
    const [signer, before] = [object, current].map((bundle) => stringAt(specOf(bundle), 'signerName'))
    return [...validateTrustBundle(object, current), ...declaredImmutable('spec.signerName', signer, before)]
  },
  ...selectable((object) => ({ 'spec.signerName': stringAt(specOf(object), 'signerName') }), ['spec.signerName']),
}

/** Validates a ClusterTrustBundle. On update, `spec.trustBundle` is validated only if it changed. */
function validateTrustBundle(object: KubeObject, current: KubeObject | undefined): FieldError[] {
  const { name = '' } = object.metadata
  const [signer, bundle] = ['signerName', 'trustBundle'].map((field) => stringAt(specOf(object), field)) as [
    string,
    string,
  ]
  const errors = name === '' ? [] : checked('metadata.name', name, () => trustBundleNameProblems(name, signer))
  if (signer !== '') errors.push(...validateSignerName('spec.signerName', signer))
  if (current !== undefined && stringAt(specOf(current), 'trustBundle') === bundle) return errors
  return [...errors, ...validateAnchors('spec.trustBundle', bundle)]
}

function validateAnchors(path: string, bundle: string): FieldError[] {
  if (utf8Length(bundle) > MAX_BUNDLE) return [tooLong(path, MAX_BUNDLE)]
  const blocks = [...pemBlocks(new TextEncoder().encode(bundle))]
  const refuse = (text: string): FieldError => invalid(path, '<value omitted>', text)
  const errors = blocks.flatMap((block, i) => {
    const problem = anchorProblem(block)
    return problem === undefined ? [] : [refuse(`entry ${i} ${problem}`)]
  })
  if (errors.length > 0) return errors
  if (blocks.length === 0) return [refuse('at least one trust anchor must be provided')]
  const same = Map.groupBy(blocks.keys(), (i) => blocks[i]!.bytes.join())
  return [...same.values()]
    .filter((indices) => indices.length > 1)
    .map((indices) => refuse(`duplicate trust anchor (indices [${indices.join(' ')}])`))
}

function anchorProblem({ type, hasHeaders, bytes }: PEMBlock): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`
  if (hasHeaders) return 'has PEM block headers'
  const certificate = certificateOf(bytes)
  if (certificate === undefined) return 'does not parse as X.509'
  return certificate.isCA ? undefined : 'does not have the CA bit set'
}
