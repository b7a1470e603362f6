// The ways to save an edit.
import { isDeepStrictEqual } from 'node:util'
import {
  EditConflictError,
  type KubeObject,
  type ResourceClient,
  isKubeError,
  mergeEdit,
  retryOnConflict,
} from '@freshread/client'
import { formatManifests, parseManifests } from '@freshread/client/yaml'
import { kubectlEdit } from './kubectl-edit.ts'

export interface Editing {
  readonly client: ResourceClient<KubeObject>
  readonly name: string
  readonly kubectl: Parameters<typeof kubectlEdit>[0]
  /** Returns the user's version of the YAML. The other writer's change is stored meanwhile. */
  readonly edit: (yaml: string) => Promise<string>
}

/** Opens the object, lets the user edit it, and saves it. Returns false if the save is refused. */
type Method = (editing: Editing) => Promise<boolean>

export const METHODS: Readonly<Record<string, Method>> = {
  update: savingWith(({ client }, _, edited) => client.update(edited)),
  'A computed merge patch': savingWith(({ client, name }, original, edited) =>
    client.patch(name, mergePatch(original, edited), 'merge'),
  ),
  'kubectl edit': ({ client, name, kubectl, edit }) => kubectlEdit(kubectl, `${client.name}/${name}`, edit),
  mergeEdit: savingWith(({ client, name }, original, edited) =>
    retryOnConflict(async () => client.update(mergeEdit(original, edited, await client.get(name)))),
  ),
}

function savingWith(save: (editing: Editing, original: KubeObject, edited: KubeObject) => Promise<unknown>): Method {
  return async (editing) => {
    const original = await editing.client.get(editing.name)
    const edited = parseManifests(await editing.edit(formatManifests([original])))[0]!
    try {
      await save(editing, original, edited)
      return true
    } catch (error) {
      if (error instanceof EditConflictError || (isKubeError(error) && [409, 422].includes(error.code))) return false
      throw error
    }
  }
}

/** Returns the JSON merge patch (RFC 7386) that turns one object into the other. */
function mergePatch(before: object, after: object): object {
  const isMap = (value: unknown): value is object =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
  const [old, next] = [new Map(Object.entries(before)), new Map(Object.entries(after))]
  const changed = [...new Set([...old.keys(), ...next.keys()])].filter(
    (key) => !isDeepStrictEqual(old.get(key), next.get(key)),
  )
  return Object.fromEntries(
    changed.map((key) => {
      const [from, to]: unknown[] = [old.get(key), next.get(key)]
      return [key, isMap(from) && isMap(to) ? mergePatch(from, to) : (to ?? null)]
    }),
  )
}
