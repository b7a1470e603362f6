import { onceForEach } from '../memoize.ts'
import { authorizerFunctions } from './functions/authorizer.ts'
import { extensionFunctions } from './functions/extensions.ts'
import { join, type FunctionDecl } from './functions/declare.ts'
import { kubernetesFunctions, newestFunctions, patchFunctions } from './functions/kubernetes.ts'
import { standardFunctions } from './functions/standard.ts'
import {
  boolType,
  bytesType,
  doubleType,
  durationType,
  dynType,
  intType,
  listType,
  mapType,
  nullType,
  opaqueType,
  optionalType,
  stringType,
  timestampType,
  typeType,
  uintType,
  type CelType,
} from './types.ts'
import { capabilities } from '../validation/capabilities.ts'

/** The functions and features that are available to expressions (`apiserver: pkg/cel/environment`). */
export interface Environment {
  readonly functions: ReadonlyMap<string, FunctionDecl>
  /** Enables the `cel.bind` macro. Default: false. */
  readonly bindings?: boolean
}

function index(...libraries: readonly (readonly FunctionDecl[])[]): ReadonlyMap<string, FunctionDecl> {
  const functions = new Map<string, FunctionDecl>()
  for (const declaration of libraries.flat()) {
    const known = functions.get(declaration.name)
    // Several libraries can declare the same function. An `unguarded` implementation, such as an operator's, checks its
    // own argument types, so keep it and add only the new signatures. Otherwise, `join` creates a function that chooses
    // between the two implementations by argument type.
    if (known === undefined) functions.set(declaration.name, declaration)
    else if (known.unguarded)
      functions.set(declaration.name, { ...known, overloads: [...known.overloads, ...declaration.overloads] })
    else functions.set(declaration.name, join(known, declaration))
  }
  return functions
}

/** Creates an environment whose function index is built on first use. */
function environment(...libraries: readonly (readonly FunctionDecl[])[]): Environment {
  let functions: ReadonlyMap<string, FunctionDecl> | undefined
  return {
    get functions(): ReadonlyMap<string, FunctionDecl> {
      return (functions ??= index(...libraries))
    },
  }
}

const common = [standardFunctions, extensionFunctions, kubernetesFunctions, authorizerFunctions]

const NEWEST_MINOR = Math.max(...newestFunctions.keys())
const environments = new Map<number, Environment>()

/** Returns the environment with the functions of a Kubernetes minor version, such as 37. */
export function environmentOf(minor: number): Environment {
  return environments.getOrInsertComputed(minor, () =>
    environment(...common, ...[...newestFunctions].flatMap(([since, added]) => (since <= minor ? [added] : []))),
  )
}

/** The environment for expressions that are already stored. It has every function, whichever version is emulated. */
export const storedExpressions: Environment = environmentOf(NEWEST_MINOR)

/** Extends an environment with the JSON patch functions. */
export const withPatches: (environment: Environment) => Environment = onceForEach(({ functions }) => ({
  functions: new Map([...functions, ...index(patchFunctions)]),
}))

/**
 * The source strings of the expressions that are already stored. A newer server may have accepted these expressions, so
 * they are allowed to use the newest functions.
 */
export type Preexisting = Pick<ReadonlySet<string>, 'has'>

/**
 * Returns the minor version whose functions an expression may use. A new expression has only those of the release
 * before the emulated one, so that it still works after a rollback.
 */
export function functionsMinorFor(text: string, preexisting?: Preexisting): number {
  return preexisting?.has(text) ? NEWEST_MINOR : capabilities().emulatedMinor - 1
}

/** Chooses the environment according to whether the expression is new or already stored. */
export function environmentFor(text: string, preexisting?: Preexisting): Environment {
  return environmentOf(functionsMinorFor(text, preexisting))
}

const named: Readonly<Record<string, CelType>> = {
  bool: boolType,
  bytes: bytesType,
  double: doubleType,
  dyn: dynType,
  int: intType,
  list: listType(dynType),
  map: mapType(dynType, dynType),
  null_type: nullType,
  string: stringType,
  uint: uintType,
  optional_type: optionalType(dynType),
  'google.protobuf.Duration': durationType,
  'google.protobuf.Timestamp': timestampType,
  'net.IP': opaqueType('net.IP'),
  'net.CIDR': opaqueType('net.CIDR'),
}

/** The names of the types in CEL's standard library. */
export const standardTypeNames: readonly string[] = ['type', ...Object.keys(named)].filter(
  (name) => name !== 'dyn' && name !== 'optional_type' && !name.startsWith('net.'),
)

/**
 * If `name` is the name of a type, returns the type of that identifier. For example, the identifier `int` has the type
 * `type(int)`.
 */
export function typeIdent(name: string): CelType | undefined {
  if (name === 'type') return typeType(typeType())
  return Object.hasOwn(named, name) ? typeType(named[name]!) : undefined
}
