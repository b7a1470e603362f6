import { Interceptor, type HttpRequestEvent, type HttpRequestEventMap } from '@mswjs/interceptors'

/** An MSW interceptor that patches no globals. It only passes the requests given to `forward()` on to MSW's handlers. */
export class Relay extends Interceptor<HttpRequestEventMap> {
  protected predicate(): boolean {
    return true
  }

  protected setup(): void {}

  async forward(event: HttpRequestEvent): Promise<void> {
    await this.emitter.emitAsPromise(event)
  }
}
