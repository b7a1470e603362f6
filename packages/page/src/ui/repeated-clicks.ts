/**
 * Makes a double click on a button or a row count once. Its first click can put another control under the pointer, as
 * when a pane opens and the rows wrap, or when Run becomes Stop.
 */
export function ignoreRepeatedClicks(): void {
  const ignore = (event: MouseEvent): void => {
    if (event.detail < 2 || !(event.target as Element).closest('button, [role=grid]')) return
    event.stopPropagation()
    event.preventDefault()
  }
  addEventListener('click', ignore, { capture: true })
}
