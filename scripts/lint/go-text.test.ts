import { describe, expect, it } from 'vitest'
import plugin from './go-text.ts'

const stringify = {
  type: 'MemberExpression',
  object: { type: '', name: 'JSON' },
  property: { type: '', name: 'stringify' },
}

/** Counts the rule's reports for a template literal that has `JSON.stringify(…)` between these strings. */
function countReports(...texts: string[]): number {
  let count = 0
  const rule = plugin.rules['no-json-in-text'].create({ report: () => count++ })
  const parent = { type: 'TemplateLiteral', quasis: texts.map((raw) => ({ value: { raw } })) }
  rule.CallExpression({ type: 'CallExpression', callee: stringify, parent })
  return count
}

describe('no-json-in-text', () => {
  it('finds JSON within a sentence', () => {
    expect(countReports('no kind ', ' is registered')).toBe(1)
  })

  it('allows a template that builds JSON', () => {
    expect(countReports('{"kind":', ',"items":[]}')).toBe(0)
    expect(countReports('', '\\n')).toBe(0)
  })
})
