import { goQuote } from '@freshread/core/apiserver'
import { Quantity } from '../../lib/go/quantity.ts'
import type { Sandbox } from './sandbox.ts'

interface DownwardSource {
  readonly fieldRef?: { readonly fieldPath: string }
  readonly resourceFieldRef?: { readonly resource: string; readonly containerName?: string; readonly divisor?: string }
}

/** Resolves a `fieldRef` or `resourceFieldRef`. */
export function downwardValue(
  sandbox: Sandbox,
  { fieldRef, resourceFieldRef }: DownwardSource,
  container = '',
): string {
  if (fieldRef) return fieldValue(sandbox, fieldRef.fieldPath)
  if (!resourceFieldRef) return ''
  const { resource, containerName, divisor = '0' } = resourceFieldRef
  const amount = Quantity.parse(resourceAmount(sandbox, containerName || container, resource)).nano
  const unit = Quantity.parse(divisor).nano || Quantity.parse('1').nano
  return String((amount + unit - 1n) / unit)
}

function fieldValue({ pod: { metadata, spec }, podIP, hostIP }: Sandbox, path: string): string {
  const [, map, key] = /^metadata\.(labels|annotations)(?:\['(.*)'\])?$/.exec(path) ?? []
  if (map) {
    const values = new Map(Object.entries(metadata[map as 'labels' | 'annotations'] ?? {}))
    if (key !== undefined) return values.get(key) ?? ''
    return [...values.keys()]
      .sort()
      .map((name) => `${name}=${goQuote(values.get(name)!)}`)
      .join('\n')
  }
  const fields: Record<string, string | undefined> = {
    'metadata.name': metadata.name,
    'metadata.namespace': metadata.namespace,
    'metadata.uid': metadata.uid,
    'spec.nodeName': spec.nodeName,
    'spec.serviceAccountName': spec.serviceAccountName,
    'status.hostIP': hostIP,
    'status.hostIPs': hostIP,
    'status.podIP': podIP,
    'status.podIPs': podIP,
  }
  return fields[path] ?? ''
}

function resourceAmount({ pod: { spec }, node }: Sandbox, container: string, path: string): string {
  const [kind, resource = ''] = path.split('.')
  const { resources } =
    [...spec.containers, ...(spec.initContainers ?? [])].find(({ name }) => name === container) ?? {}
  if (kind === 'requests') return resources?.requests?.[resource] ?? '0'
  return (
    resources?.limits?.[resource] ?? spec.resources?.limits?.[resource] ?? node.status.allocatable?.[resource] ?? '0'
  )
}
