/** Runs in the browser. Returns the text and controls that are cut off, overflow their box, or need sideways scrolling. */
export function clippedContent(): string[] {
  const found: string[] = []
  const check = (label: string, box: DOMRect, parent: Element): void => {
    if (!parent.checkVisibility({ visibilityProperty: true }) || parent.closest('.unseen, .cm-announced')) return
    let scrollsVertically = false
    for (let outer: Element | null = parent; outer !== null; outer = outer.parentElement) {
      const { display, overflowY } = getComputedStyle(outer)
      if (display === 'inline' || display === 'contents') continue
      const limit = outer.getBoundingClientRect()
      scrollsVertically ||= overflowY === 'auto'
      const isCutBelow = overflowY === 'hidden' && !scrollsVertically && box.bottom > limit.bottom + 1
      if (box.left < limit.left - 1 || box.right > limit.right + 1 || isCutBelow) return void found.push(label)
    }
  }

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const node = texts.currentNode
    // Spaces may hang over the end of a wrapped line.
    for (const { 0: word, index } of node.textContent!.matchAll(/\S+/g)) {
      const range = new Range()
      range.setStart(node, index)
      range.setEnd(node, index + word.length)
      for (const box of range.getClientRects()) check(node.textContent!, box, node.parentElement!)
    }
  }
  for (const control of document.querySelectorAll('button, input, select, meter')) {
    if (control.checkVisibility()) check(control.outerHTML, control.getBoundingClientRect(), control.parentElement!)
  }
  for (const select of document.querySelectorAll('select')) {
    const fitted = document.body.appendChild(document.createElement('select'))
    fitted.style.cssText = 'position: absolute; max-inline-size: none'
    fitted.add(new Option(select.selectedOptions[0]?.text))
    // A name can be longer than its pane is wide. The open list then shows all of it.
    const fitsPane = fitted.offsetWidth < (select.closest('.exchange, .panel') ?? document.body).clientWidth - 32
    if (select.checkVisibility() && fitsPane && fitted.offsetWidth > select.offsetWidth + 1) found.push(fitted.value)
    fitted.remove()
  }
  return [...new Set(found)]
}
