import assert from 'node:assert/strict'

type Version = 'v1' | 'v2'
type Send = (path: string, init: RequestInit) => Promise<Response>

/** A user of Volumes, who checks every response. It uses plain fetch, because a client's retries would hide a failure. */
export class Writer {
  version: Version = 'v1'
  /** Whether the CRD has the field `tier`. */
  hasTier = false
  requests = 0
  readonly #name: string
  readonly #send: Send
  /** The last values that each object was given. */
  readonly #written = new Map<string, { readonly size: number; readonly tier?: string }>()
  #turn = 0

  constructor(name: string, send: Send) {
    this.#name = name
    this.#send = send
  }

  /** Sends one write of each kind, and one that the webhook must deny. */
  async write(): Promise<void> {
    const turn = ++this.#turn
    const [created, applied] = [`${this.#name}-${turn}`, `${this.#name}-applied`]
    // Every other apply removes the tier again.
    const values = { size: turn * 10, ...(this.hasTier && turn % 2 === 1 && { tier: 'Fast' }) }
    await this.#request(201, 'POST', '', this.#volume(created, values))
    this.#written.set(created, values)
    await this.#request(200, 'PATCH', `/${created}`, { metadata: { labels: { seen: 'yes' } } }, 'merge-patch+json')
    await this.apply(applied, values)
    await this.#request(422, 'POST', '', this.#volume('invalid', { size: 7 }))
    await this.#check(created)
    // A few objects stay, so that each release leaves some behind.
    if (turn % 10 === 1) return
    await this.#request(200, 'DELETE', `/${created}`)
    this.#written.delete(created)
  }

  async apply(name: string, values: { readonly size: number; readonly tier?: string }): Promise<void> {
    const [status, path] = [this.#written.has(name) ? 200 : 201, `/${name}?fieldManager=${this.#name}`]
    await this.#request(status, 'PATCH', path, this.#volume(name, values), 'apply-patch+yaml')
    this.#written.set(name, values)
    await this.#check(name)
  }

  async checkAll(): Promise<void> {
    for (const name of this.#written.keys()) await this.#check(name)
  }

  async #check(name: string): Promise<void> {
    const { spec } = (await this.#request(200, 'GET', `/${name}`)) as { spec: unknown }
    assert.deepEqual(spec, this.#volume(name, this.#written.get(name)!).spec)
  }

  #volume(name: string, { size, ...rest }: { readonly size: number }) {
    const spec = { ...rest, ...(this.version === 'v1' ? { sizeGiB: size } : { capacity: { gibibytes: size } }) }
    return { apiVersion: `example.com/${this.version}`, kind: 'Volume', metadata: { name }, spec }
  }

  async #request(status: number, method: string, suffix: string, body?: object, type = 'json'): Promise<unknown> {
    const path = `/apis/example.com/${this.version}/namespaces/default/volumes${suffix}`
    const headers = { 'content-type': `application/${type}` }
    const response = await this.#send(path, { method, headers, ...(body && { body: JSON.stringify(body) }) })
    const text = await response.text()
    this.requests++
    assert.equal(response.status, status, `${method} ${path} returned ${response.status}: ${text}`)
    return JSON.parse(text)
  }
}
