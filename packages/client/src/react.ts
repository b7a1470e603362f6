/**
 * React hooks for live lists, objects and pod logs.
 *
 * Start with {@link useLiveList} or {@link useLiveObject}. {@link useConnection} reports whether the data is current.
 *
 * @see [Live pages](../../../docs/client/live-pages.md#react)
 *
 * @module
 */

export { useConnection, useLiveList, useLiveObject, usePodLogs } from './integrations/react/react.ts'
export type { LiveConnection, LiveObject, PodLogsOptions } from './integrations/react/react.ts'
export type { LogSnapshot } from './integrations/react/log-tail.ts'
export type { LiveObjectOptions } from './integrations/live/view.ts'
