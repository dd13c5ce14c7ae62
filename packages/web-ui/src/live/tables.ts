import { useLayoutEffect, useMemo } from 'preact/hooks';
import { onScopeEnd } from '../api/scope';
import { follow } from './connection';
import type { NodeRow, ServiceRow } from './rows';
import { Table } from './table';

/** A page that is opened again soon has its rows at once. Milliseconds. */
const KEPT_MS = 10_000;

interface Held {
  readonly table: Table<unknown>;
  readonly unfollow: () => void;
  users: number;
  idle: ReturnType<typeof setTimeout> | undefined;
}

const held = new Map<string, Held>();

/** All services and nodes of the datacenter that the token may see: always there, on every page. */
export const services = new Table<ServiceRow>();
export const nodes = new Table<NodeRow>();

export function startTables(): void {
  follow('services', (change) => services.apply(change));
  follow('nodes', (change) => nodes.apply(change));
  onScopeEnd(() => {
    for (const table of [services, nodes, ...Array.from(held.values(), (one) => one.table)]) table.clear();
  });
}

function take(topic: string): Held {
  let one = held.get(topic);
  if (!one) {
    const table = new Table<unknown>();
    one = { table, unfollow: follow(topic, (change) => table.apply(change)), users: 0, idle: undefined };
    held.set(topic, one);
  }
  clearTimeout(one.idle);
  one.users++;
  return one;
}

function release(topic: string): void {
  const one = held.get(topic)!;
  if (--one.users > 0) return;
  one.idle = setTimeout(() => {
    held.delete(topic);
    one.unfollow();
  }, KEPT_MS);
}

/**
 * The rows of `service:<name>` (instances with their checks), `node:<name>` (`{Node}`, `{Service}`, `{Check}`) or `kv:<prefix>`,
 * live while the component is on the page.
 */
export function useTable<Row>(topic: string): Table<Row> {
  const one = useMemo(() => take(topic), [topic]);
  useLayoutEffect(() => () => release(topic), [topic]);
  return one.table as Table<Row>;
}
