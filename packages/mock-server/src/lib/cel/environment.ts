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

/** What expressions can name (`apiserver: pkg/cel/environment`). */
export interface Environment {
  readonly functions: ReadonlyMap<string, FunctionDecl>
  /** Whether `cel.bind` gives names to values. Default: false. */
  readonly bindings?: boolean
}

function index(...libraries: readonly (readonly FunctionDecl[])[]): ReadonlyMap<string, FunctionDecl> {
  const functions = new Map<string, FunctionDecl>()
  for (const declaration of libraries.flat()) {
    const known = functions.get(declaration.name)
    // Operators gain forms, but keep the one implementation.
    if (known === undefined) functions.set(declaration.name, declaration)
    else if (known.unguarded)
      functions.set(declaration.name, { ...known, overloads: [...known.overloads, ...declaration.overloads] })
    else functions.set(declaration.name, join(known, declaration))
  }
  return functions
}

/** An environment with these functions, which are put in order when one is first looked for. */
function environment(...libraries: readonly (readonly FunctionDecl[])[]): Environment {
  let functions: ReadonlyMap<string, FunctionDecl> | undefined
  return {
    get functions(): ReadonlyMap<string, FunctionDecl> {
      return (functions ??= index(...libraries))
    },
  }
}

const common = [standardFunctions, extensionFunctions, kubernetesFunctions, authorizerFunctions]

/** For expressions that are new: what the version before this one knows already, so that a cluster can go back to it. */
export const newExpressions: Environment = environment(...common)

/** For expressions that have been stored before. */
export const storedExpressions: Environment = environment(...common, newestFunctions)

/** The same for expressions that make patches. */
export const withPatches: (environment: Environment) => Environment = onceForEach(({ functions }) => ({
  functions: new Map([...functions, ...index(patchFunctions)]),
}))

/** Texts of expressions that are stored already, by a server that may have known more. */
export type Preexisting = Pick<ReadonlySet<string>, 'has'>

/** What an expression can name, new or stored. */
export function environmentFor(text: string, preexisting: Preexisting): Environment {
  return preexisting.has(text) ? storedExpressions : newExpressions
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

/** The type that a name stands for, as an expression's value: `type(int)`. */
export function typeIdent(name: string): CelType | undefined {
  if (name === 'type') return typeType(typeType())
  return Object.hasOwn(named, name) ? typeType(named[name]!) : undefined
}
