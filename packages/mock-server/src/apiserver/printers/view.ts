/** A null-safe reader for arbitrary JSON. A missing field reads as its Go zero value. */
export class View {
  readonly value: unknown

  constructor(value: unknown) {
    this.value = value
  }

  /** Returns the value at a path of field names. */
  at(...path: readonly string[]): View {
    let value = this.value
    for (const name of path)
      value = typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined
    return new View(value)
  }

  get exists(): boolean {
    return this.value !== undefined && this.value !== null
  }

  string(fallback = ''): string {
    return this.exists ? String(this.value) : fallback
  }

  /** The string, or `fallback` when it is missing or empty. */
  nonEmpty(fallback: string): string {
    return this.string() === '' ? fallback : this.string()
  }

  number(fallback = 0): number {
    return typeof this.value === 'number' ? this.value : fallback
  }

  /** Returns the integer value. A large integer stays a bigint, so that it loses no precision. */
  int64(): number | bigint {
    return typeof this.value === 'bigint' ? this.value : this.number()
  }

  bool(fallback = false): boolean {
    return typeof this.value === 'boolean' ? this.value : fallback
  }

  list(): readonly View[] {
    return Array.isArray(this.value) ? this.value.map((item) => new View(item)) : []
  }

  strings(): readonly string[] {
    return this.list().map((item) => item.string())
  }

  /** Keys of a map, sorted. */
  keys(): readonly string[] {
    return typeof this.value === 'object' && this.value !== null && !Array.isArray(this.value)
      ? Object.keys(this.value).sort()
      : []
  }
}
