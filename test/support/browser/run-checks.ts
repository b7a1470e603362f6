/** Runs in the page. Writes each function's result, or its error, to the body, where `Tab.run` reads them. */
export async function runChecks(checks: Readonly<Record<string, () => Promise<unknown>>>): Promise<void> {
  const results: Record<string, unknown> = {}
  for (const [name, check] of Object.entries(checks)) {
    const timedOut = new Promise((resolve) => setTimeout(resolve, 60_000, { error: 'Timed out' }))
    try {
      results[name] = await Promise.race([check(), timedOut])
    } catch (error) {
      results[name] = { error: String(error) }
    }
  }
  document.body.textContent = JSON.stringify(results)
}
