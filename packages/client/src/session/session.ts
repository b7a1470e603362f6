export { FreshReadSession as Session } from './fresh-read-session.ts'
