import type { Container, Service } from '../framework/objects.ts'
import { downwardValue } from './downward-api.ts'
import { mayGuess } from './guesses.ts'
import type { Reference } from './pod-references.ts'
import { toText } from './runtime/bytes.ts'
import type { Sandbox } from './sandbox.ts'

type Variables = ReadonlyMap<string, string>
type ValueSource = NonNullable<NonNullable<Container['env']>[number]['valueFrom']>

/**
 * Returns the container's environment variables. `env` overrides `envFrom`, which overrides the service links.
 *
 * @throws Error with the kubelet's message if a required ConfigMap, Secret or key is missing
 */
export function resolveEnvironment(sandbox: Sandbox, container: Container): Variables {
  const variables = new Map(linkedServices(sandbox).flatMap(serviceVariables))
  for (const { prefix = '', configMapRef, secretRef } of container.envFrom ?? []) {
    const values = configMapRef ? configMapValues(sandbox, configMapRef) : secretValues(sandbox, secretRef!)
    for (const [key, value] of values) variables.set(prefix + key, value)
  }
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    const resolved = valueFrom ? resolveSource(sandbox, valueFrom, container.name) : expandVariables(value, variables)
    if (resolved !== undefined) variables.set(name, resolved)
  }
  return variables
}

/**
 * Linux's length limit for one argument or environment variable. Enforcing it also keeps nested `$(VAR)` references
 * from expanding to an exponentially large value.
 */
const MAX_EXPANDED_LENGTH = 131_072

/** Expands `$(NAME)` references. A reference to an undefined variable stays unchanged, and `$$` becomes `$`. */
export function expandVariables(text: string, variables: Variables): string {
  let inserted = 0
  return text.replaceAll(/\$\$|\$\(([^)]*)(\)?)/g, (match: string, name?: string, closing?: string) => {
    if (name === undefined) return '$'
    const value = closing ? variables.get(name) : undefined
    inserted += value?.length ?? 0
    if (inserted > MAX_EXPANDED_LENGTH) throw new Error(`argument list too long: cannot expand ${match}`)
    return value ?? match
  })
}

function resolveSource(sandbox: Sandbox, source: ValueSource, container: string): string | undefined {
  if (source.fileKeyRef) {
    const problem = `fileKeyRef "${source.fileKeyRef.key}" is not simulated`
    const remedy = 'Use a ConfigMap or Secret in this test'
    if (!mayGuess(sandbox, { problem, assumption: 'it is empty', remedy })) throw new Error(problem)
  }
  const reference = source.configMapKeyRef ?? source.secretKeyRef
  if (!reference) return downwardValue(sandbox, source, container)
  const value = (source.secretKeyRef ? secretValues : configMapValues)(sandbox, reference).get(reference.key)
  if (value !== undefined || reference.optional) return value
  const kind = source.secretKeyRef ? 'Secret' : 'ConfigMap'
  const message = `couldn't find key ${reference.key} in ${kind} ${sandbox.namespace}/${reference.name}`
  sandbox.references.reportMissing(source.secretKeyRef ? 'secrets' : 'configmaps', reference.name, message)
  return undefined
}

function configMapValues({ references }: Sandbox, reference: Reference): Variables {
  return new Map(Object.entries(references.get('configmaps', reference)?.data ?? {}))
}

function secretValues({ references }: Sandbox, reference: Reference): Variables {
  return new Map([...references.secretFiles(reference)].map(([key, bytes]) => [key, toText(bytes)]))
}

function linkedServices({ context, pod, namespace }: Sandbox): Service[] {
  const { store } = context.informer('services')
  const apiServer = store.get('kubernetes', 'default')
  const local = pod.spec.enableServiceLinks === false ? [] : store.byIndex('namespace', namespace)
  return apiServer ? [apiServer, ...local] : local
}

function serviceVariables({ metadata, spec: { clusterIP, ports = [] } }: Service): [string, string][] {
  if (!clusterIP || clusterIP === 'None') return []
  const variables: [string, string | number][] = [['SERVICE_HOST', clusterIP]]
  for (const [index, { name, port, protocol = 'TCP' }] of ports.entries()) {
    const scheme = protocol.toLowerCase()
    const url = `${scheme}://${clusterIP.includes(':') ? `[${clusterIP}]` : clusterIP}:${port}`
    const link = `PORT_${port}_${protocol}`
    if (index === 0) variables.push(['SERVICE_PORT', port], ['PORT', url])
    if (name) variables.push([`SERVICE_PORT_${name}`, port])
    variables.push([link, url], [`${link}_PROTO`, scheme], [`${link}_PORT`, port], [`${link}_ADDR`, clusterIP])
  }
  return variables.map(([suffix, value]) => [
    `${metadata.name}_${suffix}`.toUpperCase().replaceAll('-', '_'),
    String(value),
  ])
}
