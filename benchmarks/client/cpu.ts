/** This process's CPU time for one call, averaged over `count` calls in sequence, after a tenth as many to warm up. */
export async function cpuMicroseconds(call: () => Promise<unknown>, count: number): Promise<number> {
  for (let done = 0; done < count / 10; done++) await call()
  const before = process.cpuUsage()
  for (let done = 0; done < count; done++) await call()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / count
}
