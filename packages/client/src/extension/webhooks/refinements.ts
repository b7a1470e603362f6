// Runs the schemas of a defined resource, whose refinements its CRD cannot enforce.

import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { roundLargeIntegers } from './large-integers.ts'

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
}

/** The part of `defineResource`'s result that a webhook needs. */
export interface DefinedResource {
  readonly group: string
  readonly plural: string
  readonly storage: string
  readonly versions: Readonly<Record<string, object>>
  readonly '~object'?: unknown
}

interface FieldProblem {
  readonly field: string
  readonly message: string
  /** The field has a value, so the problem is not that the object is partial. */
  readonly isSet: boolean
}

/** Checks an object against the schemas of the version `name`. `object` and `oldObject` must be in that version. */
export async function refinementProblems(
  { versions }: Pick<DefinedResource, 'versions'>,
  name: string,
  exact: { readonly object: KubeObject | undefined; readonly oldObject?: KubeObject | undefined },
): Promise<FieldProblem[]> {
  const { object, oldObject } = roundLargeIntegers(exact).value
  const version: Version = versions[name] ?? {}
  const problems: FieldProblem[] = []
  for (const part of ['spec', 'status'] as const) {
    const [value, oldValue] = [object, oldObject].map((each) => (each as Record<string, unknown> | undefined)?.[part])
    // Skip an unchanged spec or status, so that an object that predates a rule still accepts changes to its metadata.
    if (value === undefined || deepEqual(oldValue, value)) continue
    const result = await version[part]?.['~standard'].validate(value)
    for (const issue of result?.issues ?? []) {
      const found = keysOf(issue).reduce<unknown>((parent, key) => Reflect.get(Object(parent), key), value)
      problems.push({
        field: part + pathOf(issue),
        message: issue.message,
        isSet: found !== undefined && found !== null,
      })
    }
  }
  return problems
}

/** Formats a path as the API server does: `.ports[0].name`, or `.labels[example.com/tier]`. */
function pathOf(issue: Issue): string {
  return keysOf(issue)
    .map((key) => (/^[a-z_][\w-]*$/i.test(key) ? `.${key}` : `[${key}]`))
    .join('')
}

function keysOf({ path = [] }: Issue): string[] {
  return path.map((segment) => String(typeof segment === 'object' ? segment.key : segment))
}
