import type { Signal } from '@preact/signals'
import type { JSX } from 'preact'

interface SearchFieldProps {
  readonly label: string
  readonly placeholder?: string
  readonly text: Signal<string>
}

/** A search input that filters a list. */
export function SearchField({ label, placeholder = label, text }: SearchFieldProps): JSX.Element {
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={placeholder}
      value={text.value}
      onInput={(event) => (text.value = event.currentTarget.value)}
    />
  )
}

/** Returns the items whose text contains every typed word, ignoring order and case. */
export function search<Item>(items: readonly Item[], typed: string, textOf: (item: Item) => string): readonly Item[] {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return items
  return items.filter((item) => {
    const text = textOf(item).toLowerCase()
    return words.every((word) => text.includes(word))
  })
}
