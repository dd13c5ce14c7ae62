import { parseGoDuration } from '@tribune/http-api';

type Json = Readonly<Record<string, unknown>>;

/** An instance with its node and checks, with Consul's names. */
export interface InstanceRecord {
  readonly Node: Json;
  readonly Service: Json;
  readonly Checks: readonly Json[];
}

export type SubscriptionEvent = { readonly Index: number } & (
  | { readonly EndOfSnapshot: true }
  | { readonly NewSnapshotToFollow: true }
  | { readonly ServiceHealth: object }
  | { readonly EventBatch: { readonly Events: readonly SubscriptionEvent[] } }
);

const REGISTER = 0;
const DEREGISTER = 1;

export const registered = (index: number, instance: InstanceRecord): SubscriptionEvent => ({
  Index: index,
  ServiceHealth: { Op: REGISTER, CheckServiceNode: instanceMessage(instance) },
});

/** Agents find the instance by the names of its node and service. */
export const deregistered = (index: number, { Node, Service }: InstanceRecord): SubscriptionEvent => ({
  Index: index,
  ServiceHealth: { Op: DEREGISTER, CheckServiceNode: instanceMessage({ Node, Service, Checks: [] }) },
});

/** Changes with one index are one event: each wakes the clients that wait. */
export const together = (index: number, events: readonly SubscriptionEvent[]): SubscriptionEvent =>
  events.length === 1 ? events[0]! : { Index: index, EventBatch: { Events: events } };

const instanceMessage = ({ Node, Service, Checks }: InstanceRecord): object => ({
  Node: withIndexes(Node),
  Service: { ...withIndexes(Service), Proxy: proxyMessage(Service['Proxy'] as Json | null) },
  Checks: Checks.map((check) => ({
    ...withIndexes(check),
    Definition: definitionMessage(check['Definition'] as Json),
  })),
});

const withIndexes = ({ CreateIndex, ModifyIndex, ...record }: Json): Json => ({
  ...record,
  RaftIndex: { CreateIndex, ModifyIndex },
});

function proxyMessage(proxy: Json | null): object | undefined {
  if (!proxy) return undefined;
  const { Config, Upstreams, EnvoyExtensions, ...rest } = proxy;
  return {
    ...rest,
    Config: structMessage(Config),
    Upstreams: listOf(Upstreams).map((one) => ({ ...one, Config: structMessage(one['Config']) })),
    EnvoyExtensions: listOf(EnvoyExtensions).map((one) => ({ ...one, Arguments: structMessage(one['Arguments']) })),
  };
}

const listOf = (value: unknown): readonly Json[] => (value ?? []) as readonly Json[];

const DURATIONS: ReadonlySet<string> = new Set(['Interval', 'Timeout', 'DeregisterCriticalServiceAfter', 'TTL']);

function definitionMessage(definition: Json | undefined): object {
  const members = Object.entries(definition ?? {}).map(([name, value]) => {
    if (DURATIONS.has(name)) return [name, durationMessage(value)];
    if (name !== 'Header') return [name, value];
    const headers = Object.entries((value ?? {}) as Json).map(([header, values]) => [header, { Value: values }]);
    return [name, Object.fromEntries(headers)];
  });
  return Object.fromEntries(members) as object;
}

function durationMessage(value: unknown): object {
  const ns = typeof value === 'string' ? (parseGoDuration(value) ?? 0) : Number(value);
  return { seconds: Math.trunc(ns / 1e9), nanos: ns % 1e9 };
}

const structMessage = (value: unknown): object | undefined =>
  value
    ? { fields: Object.fromEntries(Object.entries(value).map(([key, one]) => [key, valueMessage(one)])) }
    : undefined;

function valueMessage(value: unknown): object {
  if (typeof value === 'string') return { stringValue: value };
  if (typeof value === 'boolean') return { boolValue: value };
  if (typeof value === 'number' || typeof value === 'bigint') return { numberValue: Number(value) };
  if (Array.isArray(value)) return { listValue: { values: value.map(valueMessage) } };
  return value ? { structValue: structMessage(value) } : { nullValue: 0 };
}
