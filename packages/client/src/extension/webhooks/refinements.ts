// Runs the schemas of a defined resource, whose refinements its CRD cannot enforce.

import { copyJSON, deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { convertedObject } from './conversion.ts'

/** The part of the Standard Schema interface that validates. */
interface Validator {
  readonly '~standard': { readonly validate: (value: unknown) => ValidationResult | Promise<ValidationResult> }
}

interface ValidationResult {
  readonly issues?: readonly Issue[] | undefined
}

interface Issue {
  readonly message: string
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined
}

interface Version {
  readonly spec?: Validator | undefined
  readonly status?: Validator | undefined
  readonly fromStorage?: ((object: never) => unknown) | undefined
}

/** The part of `defineResource`'s result that a webhook needs. */
export interface DefinedResource {
  readonly group: string
  readonly plural: string
  readonly storage: string
  readonly versions: Readonly<Record<string, object>>
  readonly '~object'?: unknown
}

interface Write {
  /** In the storage version, as is `oldObject`. */
  readonly object: KubeObject
  readonly oldObject: KubeObject | undefined
  /** The version that the client wrote. */
  readonly version: string | undefined
}

interface FieldProblem {
  readonly field: string
  readonly message: string
}

/** Checks the version that the client wrote first, because the user knows the field paths of that version. */
export async function refinementProblems(resource: DefinedResource, write: Write): Promise<FieldProblem[]> {
  const { group, storage } = resource
  if (write.object.apiVersion !== `${group}/${storage}`) {
    throw new Error(
      `admissionWebhook: received ${write.object.apiVersion}; list only ${group}/${storage} in the webhook's rules`,
    )
  }
  for (const name of new Set([write.version ?? storage, storage])) {
    // During an upgrade, the CRD may have a version that this replica does not know.
    const version: Version = resource.versions[name] ?? {}
    const inVersion = async (object: KubeObject | undefined): Promise<KubeObject | undefined> => {
      if (!object || !version.fromStorage) return object
      return convertedObject(object, await version.fromStorage(copyJSON(object) as never), `${group}/${name}`)
    }
    const problems = await problemsIn(version, await inVersion(write.object), await inVersion(write.oldObject))
    if (problems.length > 0) return problems
  }
  return []
}

async function problemsIn(version: Version, object?: object, oldObject?: object): Promise<FieldProblem[]> {
  const problems: FieldProblem[] = []
  for (const part of ['spec', 'status'] as const) {
    const [value, oldValue] = [object, oldObject].map((each) => (each as Record<string, unknown> | undefined)?.[part])
    // An object that was stored before a rule existed must still accept changes to its metadata.
    if (value === undefined || deepEqual(oldValue, value)) continue
    const result = await version[part]?.['~standard'].validate(value)
    for (const issue of result?.issues ?? []) problems.push({ field: part + pathOf(issue), message: issue.message })
  }
  return problems
}

/** Formats a path as the API server does: `.ports[0].name`, or `.labels[example.com/tier]`. */
function pathOf({ path = [] }: Issue): string {
  const keys = path.map((segment) => String(typeof segment === 'object' ? segment.key : segment))
  return keys.map((key) => (/^[a-z_][\w-]*$/i.test(key) ? `.${key}` : `[${key}]`)).join('')
}
