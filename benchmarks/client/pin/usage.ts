import { readFileSync, readdirSync } from 'node:fs'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'

export interface Usage {
  readonly etcdReads: number
  /** Everything that etcd sent to kube-apiserver, including watch events. */
  readonly etcdBytes: number
  /** The sum for kube-apiserver and etcd. */
  readonly cpuMs: number
}

/** The server's usage during `work`. The CPU time excludes the requests for etcd's metrics. */
export async function usageDuring(server: RealServer, work: () => Promise<void>): Promise<Usage> {
  const pids = server.processIds()
  const metricsBefore = await etcdMetrics(server)
  const cpuBefore = cpuMsOf(pids)
  await work()
  const cpuMs = cpuMsOf(pids) - cpuBefore
  const metricsAfter = await etcdMetrics(server)
  const increase = (series: RegExp): number => total(metricsAfter, series) - total(metricsBefore, series)
  return {
    etcdReads: increase(/^grpc_server_started_total\{grpc_method="Range(?:Stream)?".* (\S+)$/gm),
    etcdBytes: increase(/^etcd_network_client_grpc_sent_bytes_total (\S+)$/gm),
    cpuMs,
  }
}

async function etcdMetrics(server: RealServer): Promise<string> {
  return (await fetch(`${server.etcdBase}/metrics`)).text()
}

function total(metrics: string, series: RegExp): number {
  const samples = [...metrics.matchAll(series)]
  if (samples.length === 0) throw new Error(`etcd reports no metric that matches ${series}`)
  return samples.reduce((sum, [, value]) => sum + Number(value), 0)
}

/** Reads each thread's nanoseconds, because the total in /proc/PID/stat has a resolution of only 10 ms. */
function cpuMsOf(pids: readonly number[]): number {
  return pids
    .flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}/schedstat`))
    .reduce((sum, file) => sum + Number.parseInt(readFileSync(file, 'utf8'), 10) / 1e6, 0)
}
