// Validates the address of a conversion or admission webhook.
import { invalid, required, type FieldError } from '@freshread/core/apiserver'
import { parseUrl } from '../../../lib/go/url.ts'
import { isDNSSubdomain, isPortNumber } from '../../../lib/validation/names.ts'
import { numberAt, stringAt, type Fields } from '../../resources/fields.ts'

/** Validates the `url` of a webhook's client config (`apiserver: pkg/util/webhook: ValidateWebhookURL`). */
export function validateWebhookUrl(path: string, text: string): FieldError[] {
  const form = '; desired format: https://host[/path]'
  const url = parseUrl(text)
  if ('error' in url) return [required(path, `url must be a valid URL: ${url.error}${form}`)]
  const errors: FieldError[] = []
  if (url.scheme !== 'https') errors.push(invalid(path, url.scheme, `'https' is the only allowed URL scheme${form}`))
  if (url.host === '') errors.push(invalid(path, url.host, `host must be specified${form}`))
  const user = /^[^:]+:\/\/([^/@]*)@/.exec(text)
  if (user !== null) errors.push(invalid(path, user[1]!, 'user information is not permitted in the URL'))
  if (url.fragment !== '') errors.push(invalid(path, url.fragment, 'fragments are not permitted in the URL'))
  if (url.rawQuery !== '') errors.push(invalid(path, url.rawQuery, 'query parameters are not permitted in the URL'))
  return errors
}

/** Validates the `service` of a webhook's client config (`ValidateWebhookService`). */
export function validateWebhookService(path: string, service: Fields): FieldError[] {
  // Upstream's errors swap the two field paths: a missing name is reported at `namespace`, and vice versa.
  const missing = { name: 'namespace', namespace: 'name' }
  const errors = Object.entries(missing).flatMap(([name, from]) =>
    stringAt(service, from) === '' ? [required(`${path}.${name}`, '')] : [],
  )
  const port = numberAt(service, 'port') ?? 0
  const texts = isPortNumber(port)
  if (texts.length > 0) errors.push(invalid(`${path}.port`, port, `port is not valid: ${texts.join(', ')}`))
  const where = stringAt(service, 'path')
  if (where === '' || where === '/') return errors
  if (where === '//') return [...errors, invalid(`${path}.path`, where, 'segment[0] may not be empty')]
  if (!where.startsWith('/')) errors.push(invalid(`${path}.path`, where, "must start with a '/'"))
  const steps = where.slice(1).replace(/\/$/, '').split('/')
  steps.forEach((step, i) => {
    if (step === '') errors.push(invalid(`${path}.path`, where, `segment[${i}] may not be empty`))
    else errors.push(...isDNSSubdomain(step).map((text) => invalid(`${path}.path`, where, `segment[${i}]: ${text}`)))
  })
  return errors
}
