import type { FieldError } from '@freshread/core/apiserver'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import { authorityError } from '../../../lib/validation/certificates.ts'
import { isDNS1035Label } from '../../../lib/validation/names.ts'
import { child, forbidden, index, invalid, oneOf, required, type FieldPath } from '../field-errors.ts'
import type { CustomResourceConversion } from '../types.ts'
import { validateWebhookService, validateWebhookUrl } from './validate-client-config.ts'
import type { ValidationOptions } from './validation-options.ts'

/** Validates `spec.conversion` (`ValidateCustomResourceConversion`). */
export function validateConversion(
  conversion: CustomResourceConversion | undefined,
  options: Pick<ValidationOptions, 'requireRecognizedConversionReviewVersion' | 'requireValidCABundle'>,
  path: FieldPath,
): FieldError[] {
  if (conversion === undefined) return []
  const { strategy = '', webhook } = conversion
  const errors = oneOf(child(path, 'strategy'), strategy, ['None', 'Webhook'])
  const config = webhook?.clientConfig
  const configPath = child(path, 'webhookClientConfig')
  const reviewPath = child(path, 'conversionReviewVersions')
  const reviewVersions = webhook?.conversionReviewVersions ?? []
  if (strategy !== 'Webhook') {
    const message = 'should not be set when strategy is not set to Webhook'
    if (config !== undefined) errors.push(forbidden(configPath, message))
    if (reviewVersions.length > 0) errors.push(forbidden(reviewPath, message))
    return errors
  }
  if (config === undefined) errors.push(required(configPath, 'required when strategy is set to Webhook'))
  else if ((config.url === undefined) === (config.service === undefined)) {
    errors.push(required(configPath, 'exactly one of url or service is required'))
  } else if (config.url !== undefined) errors.push(...validateWebhookUrl(child(configPath, 'url'), config.url))
  else errors.push(...validateWebhookService(child(configPath, 'service'), { port: 443, ...config.service }))
  const bundle = config?.caBundle ?? ''
  const error = bundle === '' || !options.requireValidCABundle ? undefined : authorityError(decodeBase64(bundle))
  if (error !== undefined) errors.push(invalid(child(configPath, 'caBundle'), bundle, error))
  if (reviewVersions.length === 0) errors.push(required(reviewPath))
  const seen = new Set<string>()
  for (const [i, version] of reviewVersions.entries()) {
    if (seen.has(version)) errors.push(invalid(index(reviewPath, i), version, 'duplicate version'))
    else for (const problem of isDNS1035Label(version)) errors.push(invalid(index(reviewPath, i), version, problem))
    seen.add(version)
  }
  const recognized = seen.has('v1') || seen.has('v1beta1')
  if (reviewVersions.length > 0 && options.requireRecognizedConversionReviewVersion && !recognized) {
    errors.push(invalid(reviewPath, reviewVersions, 'must include at least one of v1, v1beta1'))
  }
  return errors
}
