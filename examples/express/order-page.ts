// A second service, which lists the orders. It is a fetch handler, as in Hono, Deno, Bun or a service worker.
import { KubeClient, freshReadToken } from '@freshread/client'

export function orderPage(baseURL: string): (request: Request) => Promise<Response> {
  const token = freshReadToken()
  return (request) =>
    token(request, async (session) => {
      const orders = new KubeClient({ baseURL, session }).resource('v1', 'configmaps', { namespace: 'default' })
      // The list comes from a watch cache, but includes the writes in the request's token.
      const { items } = await orders
        .list({ labelSelector: 'app=orders', resourceVersion: '0', signal: request.signal })
        .all()
      return new Response(items.map(({ metadata, data }) => `${metadata.name}: ${data?.['item']}`).join('\n'))
    })
}
