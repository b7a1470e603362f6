import { forbidden, invalid, required, tooLong, type FieldError } from '@freshread/core/apiserver'
import { isSet, isTrueAt, listAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { validateIP } from '../../../lib/validation/ip.ts'
import { checked, isDNSSubdomain, isDNSSubdomainWithUnderscore } from '../../../lib/validation/names.ts'

/** Validates a pod's `dnsConfig` (`validatePodDNSConfig`). */
export function validateDNSConfig(path: string, config: Fields | undefined, policy: string): FieldError[] {
  const servers = stringsAt(config, 'nameservers')
  if (policy === 'None') {
    if (config === undefined) return [required(path, 'must provide `dnsConfig` when `dnsPolicy` is None')]
    const text = 'must provide at least one DNS nameserver when `dnsPolicy` is None'
    if (servers.length === 0) return [required(`${path}.nameservers`, text)]
  }
  if (config === undefined) return []
  const errors: FieldError[] = []
  if (servers.length > 3) errors.push(invalid(`${path}.nameservers`, servers, 'must not have more than 3 nameservers'))
  servers.forEach((server, i) => errors.push(...validateIP(`${path}.nameservers[${i}]`, server)))
  const searches = stringsAt(config, 'searches')
  if (searches.length > 32)
    errors.push(invalid(`${path}.searches`, searches, 'must not have more than 32 search paths'))
  if (searches.join(' ').length > 2048) {
    const text = 'must not have more than 2048 characters (including spaces) in the search list'
    errors.push(invalid(`${path}.searches`, searches, text))
  }
  searches.forEach((search, i) => {
    if (search === '.') return
    errors.push(...checked(`${path}.searches[${i}]`, search.replace(/\.$/, ''), isDNSSubdomainWithUnderscore))
  })
  listAt(config, 'options').forEach((option, i) => {
    if (stringAt(option, 'name') === '') errors.push(required(`${path}.options[${i}]`, 'must not be empty'))
  })
  return errors
}

export function validateHostnameOverride(path: string, spec: Fields): FieldError[] {
  if (!isSet(spec, 'hostnameOverride')) return []
  const at = `${path}.hostnameOverride`
  const errors: FieldError[] = []
  if (isTrueAt(spec, 'setHostnameAsFQDN'))
    errors.push(forbidden(at, 'may not be specified when setHostnameAsFQDN is true'))
  if (isTrueAt(spec, 'hostNetwork')) errors.push(forbidden(at, 'may not be specified when hostNetwork is true'))
  const name = stringAt(spec, 'hostnameOverride')
  if (name.length > 64) errors.push(tooLong(at, 64))
  return [...errors, ...checked(at, name, isDNSSubdomain)]
}

export function validateHostAliases(path: string, aliases: readonly Fields[]): FieldError[] {
  return aliases.flatMap((alias, index) => [
    ...validateIP(`${path}[${index}].ip`, stringAt(alias, 'ip')),
    ...stringsAt(alias, 'hostnames').flatMap((name, i) =>
      checked(`${path}[${index}].hostnames[${i}]`, name, isDNSSubdomain),
    ),
  ])
}
