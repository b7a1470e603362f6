import type { FetchResult } from './response.ts'
import { ownIfFromNetwork } from '../network-error.ts'

export async function callFetch<Input>(
  fetch: (input: Input, init?: RequestInit) => Promise<Response>,
  input: Input,
  init: RequestInit | undefined,
): Promise<FetchResult> {
  try {
    return { response: await fetch(input, init) }
  } catch (error) {
    throw ownIfFromNetwork(error)
  }
}
