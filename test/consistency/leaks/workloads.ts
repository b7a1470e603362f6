import { clientWorkloads } from './client-workloads.ts'
import { mockWorkloads } from './mock-workloads.ts'
import type { Workload } from './workload.ts'

export const workloads: Readonly<Record<string, Workload>> = { ...clientWorkloads, ...mockWorkloads }
