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
