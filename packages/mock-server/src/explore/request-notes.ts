import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import { parseQuery } from '../apiserver/endpoints/wire/query.ts'
import { newRequestInfo, type RequestInfo } from '../apiserver/endpoints/wire/request-info.ts'
import { tellRequest } from './story.ts'

/** What a request is for. */
export interface RequestNote {
  readonly info: RequestInfo
  /** The same for a story. */
  readonly told: string
}

/** What requests are for, found out once for all runs that make them. */
export class RequestNotes {
  readonly #notes = new Map<string, RequestNote>()

  of(request: KubeRequest): RequestNote {
    const { method, path, query } = request
    const key = `${method} ${path}?${query}`
    let note = this.#notes.get(key)
    if (note === undefined) {
      const info = newRequestInfo(method, path, parseQuery(query))
      note = { info, told: tellRequest(request, info) }
      this.#notes.set(key, note)
    }
    return note
  }
}
