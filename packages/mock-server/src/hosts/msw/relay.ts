import { Interceptor, type HttpRequestEvent, type HttpRequestEventMap } from '@mswjs/interceptors'

/** An interceptor that patches nothing: it feeds an MSW network with the requests that it is given. */
export class Relay extends Interceptor<HttpRequestEventMap> {
  protected predicate(): boolean {
    return true
  }

  protected setup(): void {}

  async forward(event: HttpRequestEvent): Promise<void> {
    await this.emitter.emitAsPromise(event)
  }
}
