import { runInThisContext } from 'node:vm';
import { BalancedRequest } from './balanced-request';
import type { Dispatch } from './dispatch';
import type { ServiceBalancer } from './service-balancer';

/** What is used of undici's class of this name. */
interface Dispatcher {
  compose(interceptor: (dispatch: Dispatch) => Dispatch): this;
}

/** The type that `fetch` takes. */
export type FetchDispatcher = RequestInit extends { dispatcher?: infer D } ? NonNullable<D> : never;

/** A balancer for the requests to a host, or undefined if they are to go there unchanged. */
export type Route = (hostname: string) => ServiceBalancer | undefined;

export function balancedDispatcher<D>(dispatcher: D, route: Route): D {
  return (dispatcher as D & Dispatcher).compose((dispatch) => (options, handler) => {
    const balancer = options.origin ? route(new URL(options.origin).hostname) : undefined;
    if (!balancer) return dispatch(options, handler);
    void new BalancedRequest(balancer, dispatch, options, handler).send();
    return true;
  });
}

/**
 * The dispatcher of Node's own `fetch`, which has no public name; the undici package finds it in the same way. Node creates it
 * when `Response` is first used. Test runners such as Jest give tests a global object of their own, which lacks it.
 */
export function dispatcherOfFetch(): FetchDispatcher {
  const node = runInThisContext('globalThis') as typeof globalThis & Record<symbol, FetchDispatcher>;
  void node.Response;
  return node[Symbol.for('undici.globalDispatcher.2')]!;
}

/** Over HTTP/2, all requests would share one connection, and keep waiting for it when it stalls. Other runtimes have no such dispatcher. */
export const dispatcherOfHttp1 = (): FetchDispatcher | undefined =>
  (dispatcherOfFetch() as (FetchDispatcher & Dispatcher) | undefined)?.compose(
    (dispatch: Dispatch): Dispatch =>
      (options, handler) =>
        dispatch({ ...options, allowH2: false }, handler),
  );
