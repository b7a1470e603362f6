import type { StatusError } from '@freshread/core'
import { compareUtf8, goQuote, newApplyConflict } from '@freshread/core/apiserver'
import type { FieldSet } from './field-set.ts'
import { parseIdentifier } from './managers.ts'
import { pathText, type PathElement } from './path-element.ts'

/** A field that another manager owns. */
export interface Conflict {
  /** The owning manager, as a `managerIdentifier` string. */
  readonly manager: string
  readonly path: readonly PathElement[]
}

/**
 * Thrown when an apply would change fields that other managers own
 * (`structured-merge-diff: merge/conflict.go: Conflicts`).
 */
export class ConflictsError extends Error {
  override readonly name: string = 'ConflictsError'
  readonly conflicts: readonly Conflict[]

  constructor(conflicts: readonly Conflict[]) {
    super(`${conflicts.length} conflicts`)
    this.conflicts = conflicts
  }

  /** Creates the error from the conflicting fields of each manager. */
  static of(sets: ReadonlyMap<string, FieldSet>): ConflictsError {
    const managers = [...sets.keys()].sort(compareUtf8)
    return new ConflictsError(
      managers.flatMap((manager) => [...sets.get(manager)!.paths()].map((path) => ({ manager, path }))),
    )
  }

  /** The 409 that clients see (`pkg/util/managedfields/internal/conflict.go`). */
  toStatusError(): StatusError {
    const causes = this.conflicts.map(({ manager, path }) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${managerText(manager)}`,
      field: pathText(path),
    }))
    return newApplyConflict(causes, this.#text())
  }

  #text(): string {
    const [first, ...others] = this.conflicts
    if (others.length === 0) {
      return `Apply failed with 1 conflict: conflict with ${managerText(first!.manager)}: ${pathText(first!.path)}`
    }
    const byManager = Map.groupBy(this.conflicts, ({ manager }) => manager)
    const lines: string[] = []
    for (const manager of [...byManager.keys()].sort(compareUtf8)) {
      lines.push(`conflicts with ${managerText(manager)}:`)
      for (const { path } of byManager.get(manager)!) lines.push(`- ${pathText(path)}`)
    }
    return `Apply failed with ${this.conflicts.length} conflicts: ${lines.join('\n')}`
  }
}

/** Formats a manager for a message: `"x" with subresource "status" using apps/v1`. */
function managerText(identifier: string): string {
  const { manager = '', operation, apiVersion = '', subresource } = parseIdentifier(identifier)
  const name = goQuote(manager) + (subresource === undefined ? '' : ` with subresource ${goQuote(subresource)}`)
  return operation === 'Update' ? `${name} using ${apiVersion}` : name
}
