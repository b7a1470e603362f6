import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

interface SplitProps {
  /** The class of the list. */
  readonly name: string
  /** The details of the selected row, if there is one. */
  readonly pane: JSX.Element | undefined
  readonly onClose: () => void
  /** The list. */
  readonly children: ComponentChildren
}

/** A list with a pane beside it. Escape closes the pane, and the focus returns to the control that opened it. */
export function Split({ name, pane, onClose, children }: SplitProps): JSX.Element {
  const list = useRef<HTMLDivElement>(null)
  const opener = useRef<HTMLElement>(undefined)
  const close = useRef(onClose)
  close.current = onClose
  const isOpen = pane !== undefined
  useLayoutEffect(() => {
    if (!isOpen) return undefined
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key === 'Escape' && !isHandled(event)) close.current()
    }
    // On a phone, the pane hides the list, which moves the focus to the body.
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [isOpen])
  const wasOpen = useRef(false)
  useLayoutEffect(() => {
    if (wasOpen.current && !isOpen && document.activeElement === document.body) {
      const target = opener.current?.isConnected ? opener.current : list.current!.querySelector<HTMLElement>('.grid')
      target?.focus()
    }
    wasOpen.current = isOpen
  }, [isOpen])
  return (
    <div class={`panel split ${isOpen ? 'is-open' : ''}`}>
      <div ref={list} class={`panel ${name}`} onFocusIn={({ target }) => (opener.current = target as HTMLElement)}>
        {children}
      </div>
      {pane}
    </div>
  )
}

/** Escape first ends a composition, collapses the editor's selection or empties a search field. */
function isHandled({ defaultPrevented, isComposing, target }: KeyboardEvent): boolean {
  const isSearching = target instanceof HTMLInputElement && target.type === 'search' && target.value !== ''
  return defaultPrevented || isComposing || isSearching
}
