/** Makes the browser ask before it reloads or leaves the page, whenever that would discard an edit. */
export function confirmUnload(wouldLoseEdits: () => boolean): void {
  addEventListener('beforeunload', (event) => {
    if (wouldLoseEdits()) event.preventDefault()
  })
}
