import { podTotalWithOverhead } from '../../apiserver/registry/core/pod-total.ts'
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

/** Adds `amounts` to `total` in place, and returns `total`. */
export function addAmounts(total: Amounts, amounts: Amounts, sign: 1 | -1 = 1): Amounts {
  for (const [name, amount] of amounts) total.set(name, (total.get(name) ?? 0) + sign * amount)
  return total
}

/** Returns the pod's effective requests, including its overhead and one unit of the node's `pods` resource. */
export function podRequests(spec: PodSpec): Amounts {
  return parseAmounts({ pods: '1', ...podTotalWithOverhead(spec, 'requests') })
}
