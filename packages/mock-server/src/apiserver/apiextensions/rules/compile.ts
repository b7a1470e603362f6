import { validFieldPath } from '../field-path.ts'
import type { JsonSchemaProps, ValidationRule } from '../types.ts'
import { maxRequestSizeBytes, type DeclType } from '../../../lib/cel/decl-type.ts'
import { functionsMinorFor, type Preexisting } from '../../../lib/cel/environment.ts'
import type { Program } from '../../../lib/cel/evaluator.ts'
import { boolType, stringType } from '../../../lib/cel/types.ts'
import { sameType } from '../../../lib/cel/unify.ts'
import { ExpressionCache, type CompiledText } from './expression-cache.ts'

/*
 * Compiles the rules of a schema node (`pkg/apiserver/schema/cel: compilation.go`).
 */

/** The result of compiling one rule. */
export interface CompilationResult {
  readonly rule: ValidationRule
  /** Set if the rule failed to compile. */
  readonly error?: string
  /** Undefined if the rule is empty or failed to compile. */
  readonly program?: Program
  /** Whether the rule references `oldSelf`, which makes it a transition rule. */
  readonly usesOldSelf: boolean
  /** The estimated maximum cost of one evaluation. */
  readonly maxCost: bigint
  /** The maximum number of times that the node can occur in an object. */
  readonly maxCardinality: bigint
  readonly messageExpression?: Program
  readonly messageExpressionError?: string
  readonly messageExpressionMaxCost: bigint
  /** The rule's `fieldPath`, normalized and relative to the node, such as `a.b`; `''` if it has none. */
  readonly fieldPath: string
}

const maxCachedCharacters = 250_000
/** Shared by all servers, because a test suite loads the same CRDs into a new server for each test. */
const cache = new ExpressionCache(maxCachedCharacters)

export function compileRules(
  schema: JsonSchemaProps,
  declType: DeclType,
  preexisting: Preexisting,
): CompilationResult[] {
  const rules = schema['x-kubernetes-validations'] ?? []
  if (rules.length === 0) return []
  const compile = cache.compilerFor(declType)
  const maxCardinality = BigInt(Math.trunc(maxRequestSizeBytes / (declType.minSerializedSize + 1)))
  return rules.map((rule) => {
    const optionalOldSelf = rule.optionalOldSelf === true
    const compileText = (text: string): CompiledText =>
      compile({ text, minor: functionsMinorFor(text, preexisting), optionalOldSelf })
    return compileRule(schema, rule, maxCardinality, compileText)
  })
}

function compileRule(
  schema: JsonSchemaProps,
  rule: ValidationRule,
  maxCardinality: bigint,
  compileText: (text: string) => CompiledText,
): CompilationResult {
  const base = {
    rule,
    usesOldSelf: false,
    maxCost: 0n,
    maxCardinality: 0n,
    messageExpressionMaxCost: 0n,
    fieldPath: '',
  }
  const text = rule.rule ?? ''
  if (text.trim() === '') return base
  const compiled = compileText(text)
  if (compiled.issues !== undefined) return { ...base, error: `compilation failed: ${compiled.issues}` }
  if (!sameType(compiled.outputType!, boolType)) return { ...base, error: 'cel expression must evaluate to a bool' }
  const { usesOldSelf = false } = compiled
  if (compiled.instantiation !== undefined) {
    return { ...base, usesOldSelf, error: `program instantiation failed: ${compiled.instantiation}` }
  }
  const result = { ...base, usesOldSelf, program: compiled.program!, maxCost: compiled.maxCost!, maxCardinality }
  const message = compileMessage(rule.messageExpression ?? '', compileText)
  if (message.messageExpressionError !== undefined) return { ...result, ...message }
  return { ...result, ...message, fieldPath: normalizedPath(schema, rule.fieldPath ?? '') }
}

type MessagePart = Partial<
  Pick<CompilationResult, 'messageExpression' | 'messageExpressionError' | 'messageExpressionMaxCost'>
>

function compileMessage(text: string, compileText: (text: string) => CompiledText): MessagePart {
  if (text === '') return {}
  const compiled = compileText(text)
  if (compiled.issues !== undefined) {
    return { messageExpressionError: `messageExpression compilation failed: ${compiled.issues}` }
  }
  if (!sameType(compiled.outputType!, stringType)) {
    return { messageExpressionError: 'messageExpression must evaluate to a string' }
  }
  if (compiled.instantiation !== undefined) {
    return { messageExpressionError: `messageExpression instantiation failed: ${compiled.instantiation}` }
  }
  return { messageExpression: compiled.program!, messageExpressionMaxCost: compiled.maxCost! }
}

function normalizedPath(schema: JsonSchemaProps, path: string): string {
  if (path === '') return ''
  const valid = validFieldPath(path, schema)
  return 'error' in valid ? '' : valid.path
}
