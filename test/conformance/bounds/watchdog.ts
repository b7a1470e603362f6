import { parentPort, workerData } from 'node:worker_threads'

/*
 * Kills the process when a case uses too much CPU time. This runs in a worker, because the main thread may be stuck. It
 * measures CPU time, because elapsed time is unreliable on a shared machine.
 */
const limitMs = workerData as number

let begun = process.cpuUsage()
parentPort!.on('message', () => (begun = process.cpuUsage()))
setInterval(() => {
  const { user, system } = process.cpuUsage(begun)
  if ((user + system) / 1000 > limitMs) process.kill(process.pid, 'SIGKILL')
}, 200)
