import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { FieldDiff } from './conflict.ts'
import { partsOf } from './line-parts.ts'

const TAGS: Readonly<Record<string, 'del' | 'ins'>> = { '-': 'del', '+': 'ins' }

/** Shows how the user's value of a field differs from the stored one. */
export function DiffView({ diff: { field, lines } }: { readonly diff: FieldDiff }): JSX.Element {
  const parts = useMemo(() => partsOf(lines), [lines])
  return (
    <section class="diff">
      <h3>
        {field} <span class="weak">(- stored, + yours)</span>
      </h3>
      <pre tabIndex={0} role="region" aria-label={`Diff of ${field}`}>
        {lines.map((line, index) => {
          const Tag = TAGS[line.charAt(0)] ?? 'span'
          return (
            <Tag key={index}>
              {line.charAt(0)}
              {parts[index]!.map(({ text, isChanged }, at) => (isChanged ? <mark key={at}>{text}</mark> : text))}
            </Tag>
          )
        })}
      </pre>
    </section>
  )
}
