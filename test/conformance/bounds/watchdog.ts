import { parentPort, workerData } from 'node:worker_threads'

/*
 * Ends the process when what it does takes too much of the processor: its own thread may be busy for ever, and how long
 * that lasts says nothing on a machine that others use.
 */
const limitMs = workerData as number

let begun = process.cpuUsage()
parentPort!.on('message', () => (begun = process.cpuUsage()))
setInterval(() => {
  const { user, system } = process.cpuUsage(begun)
  if ((user + system) / 1000 > limitMs) process.kill(process.pid, 'SIGKILL')
}, 200)
