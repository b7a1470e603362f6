// Reads the static imports and exports of TypeScript modules.
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseAst } from 'vitest/node'

/** A name in a module, or `*` for all of them. `file` is an absolute path or a package name. */
export interface Binding {
  readonly file: string
  readonly name: string
  readonly isType: boolean
}

export interface Module {
  readonly imports: readonly Binding[]
  /** Where each exported name is declared, following re-exports. */
  readonly exports: ReadonlyMap<string, Binding>
}

type Statement = ReturnType<typeof parseAst>['body'][number]

const modules = new Map<string, Module>()

export function readModule(file: string): Module {
  if (!modules.has(file)) {
    const body = file.endsWith('.ts') ? parseAst(readFileSync(file, 'utf8'), { lang: 'ts' }).body : []
    const imports = new Map(body.flatMap((statement) => importsOf(file, statement)))
    const exports = new Map(body.flatMap((statement) => exportsOf(file, statement, imports)))
    modules.set(file, { imports: [...imports.values()], exports })
  }
  return modules.get(file)!
}

/** The declaration that an import or re-export refers to. */
export function originOf(binding: Binding): Binding {
  const origin = readModule(binding.file).exports.get(binding.name) ?? binding
  return { ...origin, isType: origin.isType || binding.isType }
}

function importsOf(importer: string, statement: Statement): [local: string, Binding][] {
  if (statement.type !== 'ImportDeclaration') return []
  const file = resolve(importer, statement.source.value)
  const isType = statement.importKind === 'type'
  if (statement.specifiers.length === 0) return [[file, { file, name: '*', isType }]]
  return statement.specifiers.map((specifier) => [
    specifier.local.name,
    specifier.type === 'ImportSpecifier'
      ? { file, name: nameOf(specifier.imported), isType: isType || specifier.importKind === 'type' }
      : { file, name: '*', isType },
  ])
}

function exportsOf(file: string, statement: Statement, imports: ReadonlyMap<string, Binding>): [string, Binding][] {
  if (statement.type === 'ExportAllDeclaration') return [...readModule(resolve(file, statement.source.value)).exports]
  if (statement.type !== 'ExportNamedDeclaration') return []
  const { declaration, source, specifiers } = statement
  const isType = statement.exportKind === 'type'
  if (declaration) {
    const declarators = declaration.type === 'VariableDeclaration' ? declaration.declarations : [declaration]
    return declarators.flatMap(({ id }) =>
      id?.type === 'Identifier' ? [[id.name, { file, name: id.name, isType }]] : [],
    )
  }
  return specifiers.map(({ local, exported, exportKind }) => {
    const own = { file, name: nameOf(local), isType: isType || exportKind === 'type' }
    const imported = source ? { ...own, file: resolve(file, source.value) } : imports.get(own.name)
    return [nameOf(exported), imported ? originOf(imported) : own]
  })
}

function resolve(importer: string, specifier: string): string {
  return specifier.startsWith('.') ? join(dirname(importer), specifier) : specifier
}

function nameOf(node: { readonly name: string } | { readonly value: string }): string {
  return 'name' in node ? node.name : node.value
}
