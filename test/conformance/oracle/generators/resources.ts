import type { Sources } from '../sources.ts'

interface Group {
  readonly name: string
  readonly versions: readonly { readonly groupVersion: string; readonly version: string }[]
}

export interface ResourceList {
  readonly groupVersion: string
  readonly resources: readonly {
    readonly name: string
    readonly kind: string
    readonly verbs: readonly string[]
    readonly group?: string
    readonly version?: string
  }[]
}

export interface Resources {
  /** The API groups, as `/apis` lists them. */
  readonly groups: readonly Group[]
  /** Every list of resources, by its path. */
  readonly lists: Readonly<Record<string, ResourceList>>
}

/** Reads the served groups, versions and resources from discovery. */
export async function resources(sources: Sources): Promise<Resources> {
  const { groups } = await sources.get<{ groups: readonly Group[] }>('/apis')
  const versions = groups.flatMap((group) => group.versions.map(({ groupVersion }) => `/apis/${groupVersion}`))
  const lists: Record<string, ResourceList> = {}
  for (const path of ['/api/v1', ...versions]) lists[path] = await sources.get(path)
  return { groups, lists }
}

/** The paths of all resources that can be listed. */
export async function listable(sources: Sources): Promise<{ path: string; apiVersion: string; kind: string }[]> {
  const { lists } = await resources(sources)
  return Object.entries(lists).flatMap(([prefix, { groupVersion, resources }]) =>
    resources
      .filter(({ name, verbs }) => !name.includes('/') && verbs.includes('list'))
      .map(({ name, kind }) => ({ path: `${prefix}/${name}`, apiVersion: groupVersion, kind })),
  )
}
