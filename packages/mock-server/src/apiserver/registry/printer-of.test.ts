import { readFileSync } from 'node:fs'
import type { KubeObject } from '@freshread/core'
import { describe, expect, it } from 'vitest'
import type { TablePrinter } from '../resources/resource.ts'
import { builtInResources } from './catalogue.ts'
import { printerOf } from './printer-of.ts'

/** An object recorded from a real server, with the table cells that the server returned at time `now`. */
interface RecordedRow {
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly now: number
  readonly object: KubeObject
  readonly cells: readonly unknown[]
  readonly conditions?: readonly unknown[]
}

const recorded = JSON.parse(
  readFileSync(new URL('../../../test/fixtures/recorded-rows.json', import.meta.url), 'utf8'),
) as readonly RecordedRow[]

/** Masks ages, which vary with the time that the recording took. */
const withoutAges = (cells: readonly unknown[]): readonly unknown[] =>
  cells.map((cell) =>
    typeof cell === 'string' ? cell.replace(/\b(\d+[smhdy]){1,2}$|\((\d+[smhdy])+ ago\)/g, '$age') : cell,
  )

const resources = builtInResources()

function printerFor(group: string, version: string, name: string): TablePrinter {
  return resources.find((known) => known.group === group && known.version === version && known.resource === name)!
    .printer
}

describe('printerOf', () => {
  it.each(recorded.map((row) => [`${row.resource}.${row.group} ${row.object.metadata.name}`, row] as const))(
    'shows %s as the real server does',
    (_name, row) => {
      const printer = printerFor(row.group, row.version, row.resource)
      const cells = printer.forList?.([row.object]) ?? printer.cells
      expect(withoutAges(cells(row.object, row.now))).toEqual(withoutAges(row.cells))
      expect(printer.conditions?.(row.object)).toEqual(row.conditions)
    },
  )

  it('shows name and age for a kind without its own columns', () => {
    const printer = printerOf(undefined)
    const object = { metadata: { name: 'w', creationTimestamp: '2026-01-01T00:00:00Z' } }
    expect(printer.columns.map(({ name }) => name)).toEqual(['Name', 'Age'])
    expect(printer.cells(object, Date.parse('2026-01-01T00:03:20Z'))).toEqual(['w', '3m20s'])
    expect(printer.cells({ metadata: {} }, 0)).toEqual(['', '<unknown>'])
  })

  it('marks only the newest of several default StorageClasses as the default', () => {
    const made = (name: string, creationTimestamp: string, isDefault: boolean): KubeObject => ({
      metadata: {
        name,
        creationTimestamp,
        annotations: { 'storageclass.kubernetes.io/is-default-class': String(isDefault) },
      },
    })
    const objects = [
      made('a', '2026-01-01T00:00:00Z', true),
      made('b', '2026-01-02T00:00:00Z', true),
      made('c', '2026-01-03T00:00:00Z', false),
    ]
    const cells = printerFor('storage.k8s.io', 'v1', 'storageclasses').forList!(objects)
    expect(objects.map((object) => cells(object, 0)[0])).toEqual(['a', 'b (default)', 'c'])
  })
})
