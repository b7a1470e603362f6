/**
 * Keeps the keyboard's focus nearby when the focused control is removed or disabled. The browser would move it to the page,
 * as when the pane shows another object, or when Overwrite has resolved the conflict.
 */
export function keepFocus(): void {
  /** The focused element and its ancestors, which a removed element no longer knows. */
  let path: readonly HTMLElement[] = []
  addEventListener('focusin', (event) => (path = event.composedPath().filter((each) => each instanceof HTMLElement)))
  new MutationObserver(() => {
    const [lost] = path
    if (lost === undefined || (lost.isConnected && !lost.matches(':disabled'))) return
    const ancestor = path.slice(1).find(({ isConnected }) => isConnected)
    const wasInPane = path.some((each) => each.matches('article'))
    path = []
    if (!ancestor || (document.activeElement !== document.body && document.activeElement !== lost)) return
    const pane = wasInPane ? document.querySelector('article') : null
    const twin = pane && twinOf(lost, pane)
    if (twin) twin.focus({ preventScroll: true })
    else focusRegion(pane ?? ancestor)
  }).observe(document.body, { childList: true, subtree: true, attributeFilter: ['disabled'] })
}

/** The same field in a new pane. A button has no twin, because a repeated key could then start another action. */
function twinOf(lost: HTMLElement, pane: HTMLElement): HTMLElement | undefined {
  if (lost.role === 'textbox') return pane.querySelector<HTMLElement>('[role=textbox]') ?? undefined
  return [...pane.querySelectorAll('select')].find(
    (each) => lost.matches('select') && each.ariaLabel === lost.ariaLabel,
  )
}

function focusRegion(region: HTMLElement): void {
  if (!region.hasAttribute('tabindex')) {
    region.tabIndex = -1
    region.addEventListener('blur', () => region.removeAttribute('tabindex'), { once: true })
  }
  region.focus({ preventScroll: true })
}
