import {
  elementScroll,
  observeElementOffset,
  observeElementRect,
  Virtualizer,
  type VirtualizerOptions,
} from '@tanstack/virtual-core'
import { useLayoutEffect, useState } from 'preact/hooks'

type Options = VirtualizerOptions<HTMLDivElement, HTMLDivElement>

/** Tracks which items of a long list are visible, and rerenders the component when they change. */
export function useVirtualizer(
  given: Pick<Options, 'count' | 'getScrollElement' | 'estimateSize'> & Partial<Options>,
): Virtualizer<HTMLDivElement, HTMLDivElement> {
  const [, setDrawn] = useState(0)
  const options: Options = {
    observeElementRect,
    observeElementOffset,
    scrollToFn: elementScroll,
    ...given,
    onChange: () => setDrawn((count) => count + 1),
  }
  const [virtualizer] = useState(() => new Virtualizer<HTMLDivElement, HTMLDivElement>(options))
  virtualizer.setOptions(options)
  useLayoutEffect(() => virtualizer._didMount(), [])
  useLayoutEffect(() => virtualizer._willUpdate())
  return virtualizer
}
