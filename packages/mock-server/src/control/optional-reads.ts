/*
 * FreshRead's client sends some reads by itself and continues if they fail, so a fault that lands on one tests nothing.
 * The client marks them with a parameter that API servers ignore.
 */
import type { KubeRequest } from '../apiserver/wire/message.ts'
import { printWarning } from '../lib/terminal.ts'
import { faultPoints } from './fault-points.ts'
import { splitEvent, type Event } from './schedule.ts'

/** Whether a request only adds detail to an error or a warning. */
export function isOptionalRead({ query, headers }: KubeRequest): boolean {
  return /(^|&)freshread=optional(&|$)/.test(query) || /;\s*freshread=optional\b/.test(headers['accept'] ?? '')
}

/**
 * Whether a request is one of the client's own checks, such as that of a lagging cache before a watch. Schedules do not
 * count it, because their numbers must mean the same as in the releases that did not send it.
 */
export function isProbe({ query }: KubeRequest): boolean {
  return /(^|&)freshread=probe(&|$)/.test(query)
}

/** Warns if a schedule's fault applies to an optional read. Such a replay can pass although its bug remains. */
export function warnIfOptional(event: Event, request: KubeRequest): void {
  if (faultPoints[splitEvent(event).kind]?.fault === undefined || !isOptionalRead(request)) return
  printWarning(
    `FreshRead: the scheduled fault '${event.request} ${event.name}' lands on ${request.method} ${request.path}, ` +
      "an optional read that only adds detail to one of the client's messages. The schedule may no longer test " +
      'its bug. Renumber it, or search again with explore().',
  )
}
