/** The variables available to the code besides its client, in argument order. */
export const VARIABLES = ['namespace', 'maps', 'pods', 'names', 'json', 'atLeast', 'until', 'console'] as const

/** Returns the names of a list's items, except `kube-root-ca.crt`. */
export function names({
  items,
}: {
  readonly items: readonly { readonly metadata: { readonly name: string } }[]
}): string[] {
  return items.map(({ metadata }) => metadata.name).filter((name) => name !== 'kube-root-ca.crt')
}

/** Returns the query parameter that makes a read at least as fresh as a written object. */
export function atLeast({ metadata }: { readonly metadata: { readonly resourceVersion: string } }): object {
  return { resourceVersion: metadata.resourceVersion }
}

/** Returns the `fetch` options to POST an object as JSON. */
export function json(object: unknown): RequestInit {
  return { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(object) }
}
