import { lagScenarios } from './lag.ts'

export default lagScenarios({ ConsistentListFromCacheSkipTimeoutFallback: true }).map((scenario) => ({
  ...scenario,
  name: scenario.name.replace(/^lag-/, 'lag429-'),
}))
