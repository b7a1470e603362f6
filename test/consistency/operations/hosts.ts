// Runs undici and React without sockets or a DOM.
import { setImmediate as nextTask } from 'node:timers/promises'
import { createElement, useEffect } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { Dispatcher } from 'undici'
import { BASE, type World } from './run.ts'

/** An undici dispatcher that sends through the checker's network. */
export function dispatcherOf({ network }: World): Dispatcher {
  const send = async (options: Dispatcher.DispatchOptions, handler: Dispatcher.DispatchHandler): Promise<void> => {
    const controller = { aborted: false, paused: false, reason: null, abort() {}, pause() {}, resume() {} }
    handler.onRequestStart?.(controller, undefined)
    try {
      const body = options.body ? await new Response(options.body as never).text() : null
      const init = { method: options.method, headers: { 'content-type': 'application/json' }, body }
      const response = await network.fetch(BASE + options.path, init)
      const bytes = Buffer.from(await response.arrayBuffer())
      Object.assign(controller, { rawHeaders: [...response.headers].flat().map((part) => Buffer.from(part)) })
      handler.onResponseStart?.(controller, response.status, Object.fromEntries(response.headers), '')
      handler.onResponseData?.(controller, bytes)
      handler.onResponseEnd?.(controller, {})
    } catch (error) {
      handler.onResponseError?.(controller, ((error as Error).cause ?? error) as Error)
    }
  }
  const dispatch: Dispatcher['dispatch'] = (options, handler) => (void send(options, handler), true)
  return Object.assign(new Dispatcher(), { dispatch })
}

/** Renders a component until `useIsDone` returns true. */
export function renderUntil({ signal, defer }: World, useIsDone: () => unknown): Promise<void> {
  if (!('window' in globalThis)) {
    Object.assign(globalThis, { window: { HTMLIFrameElement: Map } })
    defer(async () => {
      // Wait before removing `window`, because React's scheduler still reads it after the last unmount.
      for (let turn = 0; turn < 10; turn++) await nextTask()
      Reflect.deleteProperty(globalThis, 'window')
    })
  }
  const container = { nodeType: 1, tagName: 'div', ownerDocument: null, addEventListener() {} }
  return new Promise((resolve, reject) => {
    const Component = (): null => {
      const isDone = useIsDone()
      useEffect(() => void (isDone && resolve()))
      return null
    }
    const root = createRoot(container as never, { onUncaughtError: reject })
    flushSync(() => root.render(createElement(Component)))
    signal.addEventListener('abort', () => root.unmount())
  })
}
