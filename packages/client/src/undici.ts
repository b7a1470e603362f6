export { freshReadInterceptor } from './adapters/undici.ts'
export type { UndiciInterceptor } from './adapters/undici.ts'
export { FreshReadSession } from './session/fresh-read-session.ts'
