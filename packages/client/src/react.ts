export { useConnection, useLiveList, useLiveObject, usePodLogs } from './integrations/react.ts'
export type { LiveConnection, LiveObject, PodLogsOptions } from './integrations/react.ts'
export type { LogSnapshot } from './integrations/live/log-tail.ts'
export type { LiveObjectOptions } from './integrations/live/view.ts'
