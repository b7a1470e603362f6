// Each command returns the rows to print.
import { type KubeClient, formatQuantity, listTable, parseQuantity } from '@freshread/client'
import { copyFromPod, listContexts } from '@freshread/client/node'

const MEBIBYTE = 2 ** 20

export function contexts(): string[][] {
  const rows = listContexts().map(({ isCurrent, name, server, namespace }) => [
    isCurrent ? '*' : '',
    name,
    server ?? '',
    namespace,
  ])
  return [['CURRENT', 'NAME', 'SERVER', 'NAMESPACE'], ...rows]
}

/** Lists the objects of a resource, given by its plural, its singular or a short name such as `deploy`. */
export async function get(kube: KubeClient, alias: string): Promise<string[][]> {
  const { resources, failures } = await kube.discover()
  for (const { apiVersion, error } of failures) console.error(`Skipped ${apiVersion}: ${error.message}`)
  const found = resources.find(({ name, singularName, shortNames }) =>
    [name, singularName, ...shortNames].includes(alias),
  )
  if (!found) throw new Error(`The server has no resource "${alias}"`)

  const resource = await kube.kind(found.apiVersion, found.kind)
  const { columnDefinitions, rows } = await listTable(resource, { limit: 500 }).all()
  const lines = [
    columnDefinitions.map(({ name }) => name.toUpperCase()),
    ...rows.map(({ cells }) => cells.map((cell) => String((cell as string | number | boolean | null) ?? ''))),
  ]
  // The other columns are those of `kubectl get -o wide`.
  return lines.map((line) => line.filter((_, index) => columnDefinitions[index]?.priority === 0))
}

/** Sums the usage of each pod's containers. */
export async function top(kube: KubeClient): Promise<string[][]> {
  const metrics = await kube.kind('metrics.k8s.io/v1beta1', 'PodMetrics')
  const { items } = await metrics.list().all()
  const rows = items.map(({ metadata, containers = [] }) => {
    const total = (resource: 'cpu' | 'memory'): number =>
      containers.reduce((sum, { usage }) => sum + parseQuantity(usage[resource]), 0)
    const cores = Math.round(total('cpu') * 1000) / 1000
    const bytes = Math.round(total('memory') / MEBIBYTE) * MEBIBYTE
    return [metadata.name, formatQuantity(cores), formatQuantity(bytes, 'BinarySI')]
  })
  return [['NAME', 'CPU', 'MEMORY'], ...rows]
}

/** Copies a file or folder from `POD:PATH`. */
export async function copy(kube: KubeClient, source: string, destination: string): Promise<string[][]> {
  const [, pod, path] = /^([^:]+):(.+)$/s.exec(source) ?? []
  if (!pod || !path) throw new Error(`Expected POD:PATH, got "${source}"`)
  await copyFromPod(kube.resource('v1', 'pods'), pod, path, destination)
  return [[`Copied ${source} to ${destination}`]]
}
