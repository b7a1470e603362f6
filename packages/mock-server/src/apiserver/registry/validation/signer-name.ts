import { goQuote, invalid, required, tooLong, type FieldError } from '@freshread/core/apiserver'
import { isDNSLabel, isDNSSubdomain, type Check } from '../../../lib/validation/names.ts'

const MAX_DOMAIN_LENGTH = 253
const MAX_NAME_LENGTH = 571

/** Validates a signer name, such as `example.com/name` (`pkg/apis/core/validation: ValidateSignerName`). */
export function validateSignerName(path: string, name: string): FieldError[] {
  if (name === '') return [required(path, '')]
  const [domain, rest, ...more] = name.split('/') as [string, ...string[]]
  if (rest === undefined || more.length > 0) {
    return [invalid(path, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'")]
  }
  const errors: FieldError[] = []
  if (domain.length > MAX_DOMAIN_LENGTH) errors.push(tooLong(path, MAX_DOMAIN_LENGTH))
  errors.push(...firstWrongLabel(path, domain, isDNSLabel))
  if (!domain.includes('.'))
    errors.push(invalid(path, domain, 'should be a domain with at least two segments separated by dots'))
  errors.push(...firstWrongLabel(path, rest, isDNSSubdomain))
  if (name.length > MAX_NAME_LENGTH) errors.push(tooLong(path, MAX_NAME_LENGTH))
  return errors
}

function firstWrongLabel(path: string, value: string, check: Check): FieldError[] {
  for (const label of value.split('.')) {
    const texts = check(label)
    if (texts.length > 0)
      return texts.map((text) => invalid(path, value, `validating label ${goQuote(label)}: ${text}`))
  }
  return []
}

/** The lowest allowed `maxExpirationSeconds` of a pod certificate. */
export const MIN_EXPIRATION = 3600
const DAY = 86_400

/** The highest allowed `maxExpirationSeconds` of a pod certificate: one day for `kubernetes.io` signers, else 91 days. */
export function maxExpiration(signer: string): number {
  return /^([^/]*\.)?kubernetes\.io\//.test(signer) ? DAY : 91 * DAY
}

/**
 * Returns the error messages for a ClusterTrustBundle's name, which must start with its signer's name
 * (`ValidateClusterTrustBundleName`).
 */
export function trustBundleNameProblems(name: string, signer: string): readonly string[] {
  if (signer === '') {
    return name.includes(':')
      ? ['ClusterTrustBundle without signer name must not have ":" in its name']
      : isDNSSubdomain(name)
  }
  const prefix = `${signer.replaceAll('/', ':')}:`
  if (name.startsWith(prefix)) return isDNSSubdomain(name.slice(prefix.length))
  return [`ClusterTrustBundle for signerName ${signer} must be named with prefix ${prefix}`]
}
