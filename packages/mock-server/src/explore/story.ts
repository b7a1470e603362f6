export { describeFailure as tellVerdict } from './trace.ts'
