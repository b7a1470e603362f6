// An entry file sorts its exports into sections. A line comment above an `export { … }` or `export *` starts one:
//
//   // Pods: logs, exec and eviction.
//   export { podLogs } from './workloads/logs/pod-logs.ts'
//
// The description after the colon is optional. A title that appears again continues its section.
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import ts from 'typescript'

export interface Section {
  readonly title: string
  readonly description: string | undefined
}

export interface Export {
  readonly name: string
  /** `undefined` above the file's first section. */
  readonly section: Section | undefined
}

const SECTION_COMMENT = /^\/\/ ([A-Z][^:.\n]*)(?:: (.+)|\.)$/m

/** Returns the exports of a file, in their order. */
export function exportsOf(file: string): Export[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest)
  const sections = new Map<string, Section>()
  let section: Section | undefined
  return source.statements.flatMap((statement): Export[] => {
    if (!ts.isExportDeclaration(statement)) {
      return declaredExports(statement).map((name) => ({ name, section }))
    }
    const [, title, description] =
      SECTION_COMMENT.exec(source.text.slice(statement.pos, statement.getStart(source))) ?? []
    if (title !== undefined) {
      section = sections.get(title) ?? { title, description }
      sections.set(title, section)
    }
    return reExports(statement, file).map((name) => ({ name, section }))
  })
}

function reExports(statement: ts.ExportDeclaration, file: string): string[] {
  const { exportClause, moduleSpecifier } = statement
  if (exportClause === undefined) {
    const target = join(dirname(file), (moduleSpecifier as ts.StringLiteral).text)
    return exportsOf(target).map(({ name }) => name)
  }
  if (ts.isNamespaceExport(exportClause)) return [exportClause.name.text]
  return exportClause.elements.map(({ name }) => name.text)
}

function declaredExports(statement: ts.Statement): string[] {
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined
  if (!modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return []
  const declarations = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations
    : [statement as ts.DeclarationStatement]
  return declarations.flatMap(({ name }) => (name && ts.isIdentifier(name) ? [name.text] : []))
}
