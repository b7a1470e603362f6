/** A queue of distinct objects. Every operation takes constant time on average, including a removal from the middle. */
export class Fifo<Item extends object> {
  readonly #items = new Set<Item>()
  /** A Set's iterator also sees later items. A new iterator would have to skip all the deleted ones again. */
  readonly #cursor = this.#items.values()
  #first: Item | undefined

  get first(): Item | undefined {
    if (this.#items.size > 0) this.#first ??= this.#cursor.next().value
    return this.#first
  }

  add(item: Item): void {
    this.#items.add(item)
  }

  delete(item: Item): void {
    this.#items.delete(item)
    if (item === this.#first) this.#first = undefined
  }
}
