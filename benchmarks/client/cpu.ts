/** Returns the mean CPU time of `count` sequential calls. It first makes `count / 10` calls to warm up. */
export async function cpuMicroseconds(call: () => Promise<unknown>, count: number): Promise<number> {
  for (let done = 0; done < count / 10; done++) await call()
  const before = process.cpuUsage()
  for (let done = 0; done < count; done++) await call()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / count
}
