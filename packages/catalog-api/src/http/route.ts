import 'reflect-metadata';
import { patternOf, reaches, type KnownReach, type Method, type OperationName } from '@tribune/http-api';
import type { Call } from './call';
import type { Answering } from './reply';

export type Handler = (call: Call) => Answering | Promise<Answering>;

/** How requests find a handler, and who answers them. */
export interface Route {
  readonly method: Method;
  /** One that ends in `/` includes all paths below it (`call.tail` is the rest); others match exactly. */
  readonly pattern: string;
  readonly reach: KnownReach;
}

export interface ServedRoute extends Route {
  readonly handler: Handler;
}

const ROUTES = Symbol('tribune:routes');

/**
 * The decorated method of a controller handles these operations.
 *
 *     @Serves('GET /v1/kv/{key}')
 *     get(call: Call): Answering | Promise<Answering> { … }
 */
export function Serves(...names: readonly OperationName[]): MethodDecorator {
  return (target, property) => {
    const own = target[property as keyof typeof target] as unknown as object;
    Reflect.defineMetadata(ROUTES, [...routesAt(own), ...routesFor(names)], own);
  };
}

const routesAt = (method: object): readonly Route[] =>
  (Reflect.getOwnMetadata(ROUTES, method) as readonly Route[] | undefined) ?? [];

/** Operations below one pattern share a route. */
export function routesFor(names: readonly OperationName[]): readonly Route[] {
  const routes = new Map<string, Route>();
  for (const name of names) {
    const [method, path] = name.split(' ') as [Method, string];
    const pattern = patternOf(path);
    const key = `${method} ${pattern}`;
    const reach = reaches[name];
    const others = routes.get(key)?.reach;
    const askedOfServers = [...(others?.askedOfServers ?? []), ...reach.askedOfServers];
    const parameters = [...(others?.parameters ?? []), ...reach.parameters];
    routes.set(key, { method, pattern, reach: { ...reach, askedOfServers, parameters } });
  }
  return [...routes.values()];
}

/** The routes of a controller instance, with bound methods. */
export function routesOf(controller: object): ServedRoute[] {
  const prototype = Object.getPrototypeOf(controller) as object;
  return Object.getOwnPropertyNames(prototype).flatMap((name) => {
    const method = Object.getOwnPropertyDescriptor(prototype, name)?.value as unknown;
    if (typeof method !== 'function') return [];
    return routesAt(method).map((route) => ({ ...route, handler: method.bind(controller) as Handler }));
  });
}
