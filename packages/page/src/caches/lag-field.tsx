import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { usePage } from '../page.ts'

/** An input for the lag of one cache or all caches, in milliseconds. */
export function LagField({
  label,
  ms,
  resource,
}: {
  readonly label: string
  readonly ms: number
  readonly resource?: string
}): JSX.Element {
  const page = usePage()
  /** The uncommitted input, which server updates must not overwrite. */
  const draft = useSignal<string | undefined>(undefined)
  const apply = async (input: HTMLInputElement): Promise<void> => {
    if (input.validity.valid) {
      await page.control('lag', { ms: input.valueAsNumber || 0, ...(resource !== undefined && { resource }) })
    } else {
      page.problem.value = `${label} is unchanged. Enter a whole number of milliseconds, 0 or more.`
    }
    draft.value = undefined
  }
  return (
    <label class="lag">
      Lag
      <input
        type="number"
        min={0}
        step={1}
        aria-label={`${label}, milliseconds`}
        value={draft.value ?? ms}
        onInput={({ currentTarget }) => (draft.value = currentTarget.value)}
        // preact/compat would call `onChange` on each keystroke, before `onInput`.
        onChangeCapture={({ currentTarget }) => void apply(currentTarget)}
      />
      ms
    </label>
  )
}
