import { tenancyOf } from '@tribune/agent-client/tenancy';
import { parseBool } from '@tribune/formats/go-flags';
import { addressOf } from '@tribune/http-api/address';
import { messageOf } from '@tribune/platform/coded-error';
import { watchedValue } from '@tribune/model/watched-value';
import { CommandError } from '../../errors/command-error';
import type { WatchQuery } from '../../http/follow';
import type { Json } from '../../json/exact-json';

/** The flags that say what to watch. */
export interface WatchFlags {
  readonly type: string;
  readonly key: string;
  readonly prefix: string;
  readonly service: string;
  readonly tag: readonly string[];
  readonly passingonly: string;
  readonly state: string;
  readonly name: string;
  readonly filter: string;
}

type Parameter = Exclude<keyof WatchFlags, 'type'>;
const asIs = (answer: Json): Json => answer;

interface Kind {
  readonly takes: readonly Parameter[];
  make(flags: WatchFlags): WatchQuery;
}

const filterOf = ({ filter }: WatchFlags) => ({ filter: filter || undefined });

const KINDS: Readonly<Record<string, Kind>> = {
  key: {
    takes: ['key'],
    make: ({ key }) => ({
      request: addressOf('GET /v1/kv/{key}', { key: needed(key, 'key') }),
      shape: (answer) => pairs(answer)[0] ?? null,
    }),
  },
  keyprefix: {
    takes: ['prefix'],
    make: ({ prefix }) => ({
      request: addressOf('GET /v1/kv/{key}', { key: needed(prefix, 'prefix'), recurse: true }),
      shape: (answer) => (answer === null ? null : pairs(answer)),
    }),
  },
  services: {
    takes: ['filter'],
    make: (flags) => ({ request: addressOf('GET /v1/catalog/services', filterOf(flags)), shape: asIs }),
  },
  nodes: {
    takes: ['filter'],
    make: (flags) => ({ request: addressOf('GET /v1/catalog/nodes', filterOf(flags)), shape: asIs }),
  },
  service: {
    takes: ['service', 'tag', 'passingonly', 'filter'],
    make: (flags) => ({
      request: addressOf('GET /v1/health/service/{service}', {
        service: needed(flags.service, 'service'),
        tag: flags.tag,
        passing: isPassingOnly(flags) ? '1' : undefined,
        ...filterOf(flags),
      }),
      shape: (answer) => watchedValue('service', answer),
    }),
  },
  checks: { takes: ['service', 'state', 'filter'], make: checksQuery },
  event: {
    takes: ['name'],
    make: ({ name }) => ({
      request: addressOf('GET /v1/event/list', { name: name || undefined }),
      shape: newEvents,
      hasHashedIndex: true,
    }),
  },
};

/** Consul's client library has these types, but its command does not. */
const LIBRARY_TYPES: ReadonlySet<string> = new Set(['connect_roots', 'connect_leaf', 'agent_service']);

/** Consul's `watch.Parse`. */
export function watchQueryOf(flags: WatchFlags): WatchQuery {
  if (LIBRARY_TYPES.has(flags.type)) throw new CommandError(`Type ${flags.type} is not supported in the CLI tool`);
  const kind = Object.hasOwn(KINDS, flags.type) ? KINDS[flags.type]! : undefined;
  if (!kind) throw new CommandError(`Unsupported watch type: ${flags.type}`);
  const watched = kind.make(flags);
  const unused = PARAMETERS.filter((one) => flags[one].length > 0 && !kind.takes.includes(one));
  if (unused.length > 0) throw new CommandError(`Invalid parameters: [${unused.join(' ')}]`);
  return watched;
}

const PARAMETERS: readonly Parameter[] = ['filter', 'key', 'name', 'passingonly', 'prefix', 'service', 'state', 'tag'];

function needed(value: string, what: string): string {
  if (value === '') throw new CommandError(`Must specify a single ${what} to watch`);
  return value;
}

function isPassingOnly({ passingonly }: WatchFlags): boolean {
  if (passingonly === '') return false;
  try {
    return parseBool(passingonly);
  } catch (error) {
    throw new CommandError(`Failed to parse passingonly flag: ${messageOf(error)}`);
  }
}

function checksQuery(flags: WatchFlags): WatchQuery {
  if (flags.service !== '' && flags.state !== '') throw new CommandError('Cannot specify service and state');
  const request =
    flags.service === ''
      ? addressOf('GET /v1/health/state/{state}', { state: flags.state || 'any', ...filterOf(flags) })
      : addressOf('GET /v1/health/checks/{service}', { service: flags.service, ...filterOf(flags) });
  return { request, shape: (answer) => watchedValue('checks', answer) };
}

/** In the order of Consul's Go client. */
function pairs(answer: Json): Json[] {
  return ((watchedValue('key', answer) ?? []) as readonly Readonly<Record<string, Json>>[]).map((row) => ({
    Key: row['Key']!,
    CreateIndex: row['CreateIndex']!,
    ModifyIndex: row['ModifyIndex']!,
    LockIndex: row['LockIndex']!,
    Flags: row['Flags']!,
    Value: row['Value']!,
    Session: row['Session']!,
    ...tenancyOf(row),
  }));
}

/** The index of an event list: both halves of the last event's UUID, combined by exclusive or. */
export function eventIndex(id: string): bigint {
  const hex = id.replaceAll('-', '');
  if (!/^[0-9a-f]{32}$/i.test(hex)) return 0n;
  return BigInt(`0x${hex.slice(0, 16)}`) ^ BigInt(`0x${hex.slice(16)}`);
}

/**
 * The events after the one that `since` stands for, undefined when there are none; all of them when `since` is not (or
 * no longer) in the list.
 */
export function newEvents(answer: Json, since: bigint | undefined): Json | undefined {
  const events = (answer ?? []) as readonly { readonly ID: string }[];
  const at = since === undefined ? -1 : events.findLastIndex((one) => eventIndex(one.ID) === since);
  const later = events.slice(at + 1);
  return since !== undefined && later.length === 0 ? undefined : (later as unknown as Json);
}
