/** The demo's conclusion: the last result of each client in each scene. */
export class Summary {
  readonly #rows: string[][] = []

  startScene(name: string): void {
    this.#rows.push([name, '', ''])
  }

  record(client: string, result: string): void {
    const column = { axios: 1, FreshRead: 2 }[client]
    const row = this.#rows.at(-1)
    // An error's details follow its first colon.
    if (row && column) row[column] = result.replace(/(?<=^\d{3} \w+|lost|ECONNREFUSED)[: ].*/, '')
  }

  /** Returns the table. It omits a scene in which the two clients did not both take part. */
  lines(): string[] {
    const rows = [['Scene', 'Plain axios', 'FreshRead'], ...this.#rows.filter((row) => row.every(Boolean))]
    const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]!.length))
    return rows.map((row) =>
      row
        .map((cell, column) => cell.padEnd(widthOf(column)))
        .join('  ')
        .trimEnd(),
    )
  }
}
