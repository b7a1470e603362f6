// Runs in a page of site.ts, and sends one request through plain axios or through a client.
import axios, { type AxiosError, type AxiosRequestConfig } from 'axios'
import { attachFreshRead } from '../../src/axios.ts'
import { KubeClient } from '../../src/index.ts'

export type Send = (isAttached: boolean, config: AxiosRequestConfig) => Promise<object>

const send: Send = async (isAttached, { baseURL = location.origin, ...config }) => {
  const http = axios.create({ baseURL })
  if (isAttached) attachFreshRead(http, new KubeClient({ baseURL, waitForServerMs: 0 }))
  try {
    const { status, data } = await http.request<unknown>({ ...config, freshRead: { maxWaitMs: 0 } })
    const isBinary = /Blob|ArrayBuffer/.test(String(data))
    const content = isBinary ? await new Response(data as BodyInit).text() : data
    return { status, dataClass: Object(data).constructor.name, content, type: Object(data).type }
  } catch (error) {
    const { name, code, message, status } = error as AxiosError
    return { name, code, message, status }
  }
}
Object.assign(globalThis, { send })
