import type { Message } from './message';

export interface ResourceLists {
  /** Certificates, and whom to trust. */
  readonly secrets: readonly Message[];
  readonly clusters: readonly Message[];
  readonly endpoints: readonly Message[];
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
function joined(parts: readonly ResourceLists[], kind: keyof ResourceLists): readonly Message[] {
  const all: Message[] = [];
  for (const part of parts) for (const message of part[kind]) all.push(message);
  return all;
}
