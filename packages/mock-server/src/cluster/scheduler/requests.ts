import { Quantity } from '../../lib/go/quantity.ts'
import type { PodSpec } from '../framework/objects.ts'

/** Amounts by resource name: millicores for `cpu`, whole units otherwise. */
export type Amounts = Map<string, number>

export function parseAmounts(quantities: Readonly<Record<string, string>> = {}): Amounts {
  return new Map(
    Object.entries(quantities).map(([name, text]) => {
      const quantity = Quantity.parse(text)
      return [name, Number(name === 'cpu' ? quantity.milliValue : quantity.value)]
    }),
  )
}

/** Changes and returns `total`. */
export function addAmounts(total: Amounts, amounts: Amounts, sign: 1 | -1 = 1): Amounts {
  for (const [name, amount] of amounts) total.set(name, (total.get(name) ?? 0) + sign * amount)
  return total
}

/** The most that a pod needs at any time, including one of the node's `pods`. */
export function podRequests({ containers, initContainers = [], resources, overhead }: PodSpec): Amounts {
  const running: Amounts = new Map([['pods', 1]])
  const initStages: Amounts[] = []
  for (const container of initContainers) {
    const requests = parseAmounts(container.resources?.requests)
    if (container.restartPolicy === 'Always') addAmounts(running, requests)
    else initStages.push(addAmounts(requests, running))
  }
  for (const container of containers) addAmounts(running, parseAmounts(container.resources?.requests))
  for (const stage of initStages) {
    for (const [name, amount] of stage) running.set(name, Math.max(amount, running.get(name) ?? 0))
  }
  for (const [name, amount] of parseAmounts(resources?.requests)) running.set(name, amount)
  return addAmounts(running, parseAmounts(overhead))
}
