// Connects each client to replicas behind a balancer.
import type { FreshReadSession } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { connect } from '@freshread/client/node'
import type { FakeClock } from '@freshread/core/testing'
import { type AxiosAdapter, type AxiosResponse, isAxiosError } from 'axios'
import { type Send, axiosSender, kubeClientSender } from '../../../packages/client/test/support/http-clients.ts'
import { startTcpBalancer } from '../../../packages/client/test/support/tcp-balancer.ts'
import { CLIENTS, SENDERS, type Wiring, axiosOf } from '../wiring/senders.ts'
import { Balancer, type Balancing } from './balancer.ts'
import type { Handler } from './network.ts'
import { runUntilSettled } from './servers.ts'

export type BalancedName = (typeof CLIENTS)[number] | 'connect()'

export const BALANCED_CLIENTS: readonly BalancedName[] = [...CLIENTS, 'connect()']

interface BalancedClient extends AsyncDisposable {
  readonly send: Send
  /** Lets time pass until `work` has settled. */
  run<T>(work: Promise<T>): Promise<T>
}

interface Cluster {
  readonly by: Balancing
  readonly replicas: readonly Handler[]
  readonly clock: FakeClock
}

export async function openClient(
  name: BalancedName,
  session: FreshReadSession,
  cluster: Cluster,
): Promise<BalancedClient> {
  if (name === 'connect()') return openOverSockets(session, cluster)
  const { by, replicas, clock } = cluster
  const balancer = new Balancer(by, replicas)
  const wiring: Wiring = {
    baseURL: 'http://kube.test',
    clock,
    session,
    fetch: (input, init) => balancer.handle(new Request(input, init)),
  }
  return {
    send: name === 'axios' ? axiosWithAgent(wiring, balancer) : SENDERS[name](wiring),
    run: (work) => runUntilSettled(clock, work),
    async [Symbol.asyncDispose]() {},
  }
}

/** `connect()` manages its own HTTP/2 connections, so it needs real ones. */
async function openOverSockets(session: FreshReadSession, { by, replicas, clock }: Cluster): Promise<BalancedClient> {
  const balancer = await startTcpBalancer(clock, by === 'connection' ? replicas : [new Balancer(by, replicas).handle])
  const kube = connect({ ...balancer.target, session })
  return {
    send: kubeClientSender(kube, { queryIn: 'option' }),
    run: balancer.run,
    async [Symbol.asyncDispose]() {
      await kube.close()
      await balancer[Symbol.asyncDispose]()
    },
  }
}

/** Gives axios the balancer as its agent, and names the socket of each response, as its adapter for Node does. */
function axiosWithAgent(wiring: Wiring, balancer: Balancer): Send {
  const instance = axiosOf(wiring)
  const adapter = instance.defaults.adapter as AxiosAdapter
  const withSocket = (response: AxiosResponse): AxiosResponse =>
    Object.assign(response, { request: { socket: balancer.socketOf(response.headers) } })
  instance.defaults.httpAgent = balancer
  instance.defaults.adapter = (config) =>
    adapter(config).then(withSocket, (error: unknown) => {
      if (isAxiosError(error) && error.response) withSocket(error.response)
      throw error
    })
  attachFreshRead(instance, wiring.session!)
  return axiosSender(instance)
}
