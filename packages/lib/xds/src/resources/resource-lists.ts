import type { Message } from './message';

/** The endpoints of an upstream change while its other resources are kept, so they are listed as a function that returns the current ones. */
export type Endpoints = Message | (() => Message);

export const currentEndpoints = (listed: Endpoints): Message => (typeof listed === 'function' ? listed() : listed);

export interface ResourceLists {
  /** Certificates, and whom to trust. */
  readonly secrets: readonly Message[];
  readonly clusters: readonly Message[];
  readonly endpoints: readonly Endpoints[];
  readonly listeners: readonly Message[];
  readonly routes: readonly Message[];
}

export const NO_RESOURCES: ResourceLists = { secrets: [], clusters: [], endpoints: [], listeners: [], routes: [] };

export const together = (parts: readonly ResourceLists[]): ResourceLists => ({
  secrets: joined(parts, 'secrets'),
  clusters: joined(parts, 'clusters'),
  endpoints: joined(parts, 'endpoints'),
  listeners: joined(parts, 'listeners'),
  routes: joined(parts, 'routes'),
});

/** This runs for each proxy and change, and `flatMap` takes several times as long. */
function joined<K extends keyof ResourceLists>(parts: readonly ResourceLists[], kind: K): ResourceLists[K][number][] {
  const all: ResourceLists[K][number][] = [];
  for (const part of parts) for (const message of part[kind]) all.push(message);
  return all;
}
