import type { Operation } from '@tribune/http-api';
import { httpApi } from '@tribune/http-api/operations';
import type { Dice } from './dice';

/** One application at the moment of a request. Paths name its objects in braces, as in `/kv/{key}`. */
export interface Caller {
  /** Returns the body of the response, and rejects unless the status is 200. */
  http(line: string, body?: object): Promise<string>;
  resolve(type: 'A' | 'SRV', name: string): Promise<unknown>;
  /** Replaces the names in braces. */
  fill(text: string): string;
  /** Returns random bytes, of a size that the mix allows. */
  value(): Buffer;
  /** Resolves when a blocking query on another agent has seen the write. */
  watched(path: string, write: (mark: string) => Promise<unknown>): Promise<unknown>;
}

export interface Kind {
  readonly name: string;
  send(caller: Caller): Promise<unknown>;
}

const PERMITTED = new Set(['service:read', 'node:read', 'key:read', 'session:read', 'agent:read']);
const AREAS = /^\/(kv|catalog|health|agent|session|status|coordinate|discovery-chain|query|acl\/token\/self)/;
/** Consul lacks these routes, they never end, or they need objects that no mix has. */
const LEFT_OUT =
  /timeline|prometheus|health\/services|overrides|locks|metrics|monitor|gateway|ingress|connect|agent\/health|coordinate\/node\//;
/** The description has these names for several kinds of objects. */
const OBJECTS = {
  'service/{id}': 'service/{local}',
  'info/{id}': 'info/{session}',
  '{name}': '{query}',
  '{state}': 'critical',
};
const MODES = ['stale', 'consistent', 'cached'];
const OPTIONS = ['passing', 'tag=v1', 'near=_agent', 'raw', 'recurse', 'keys'];
const FILTERS: Readonly<Record<string, string>> = {
  '/health/service/{service}': 'Service.Meta.zone==a',
  '/catalog/service/{service}': 'ServiceMeta.zone==a',
};

const READS = Object.entries<Operation>(httpApi).flatMap(([name, { needs = [], query = [] }]) => {
  const path = name.replace('GET /v1', '');
  const isPermitted = needs !== 'varies' && needs.every((need) => PERMITTED.has(need));
  const parameters = query.map((one) => (typeof one === 'string' ? one : one.name));
  return isPermitted && AREAS.test(path) && !LEFT_OUT.test(path) ? [{ path, parameters }] : [];
});

/** Draws a read from the API's description, among the routes that match, with some of the parameters that it has. */
export function drawRead(dice: Dice, routes: RegExp): Kind {
  const { path, parameters } = dice.pick(READS.filter((one) => routes.test(one.path)));
  const oneOf = (choices: readonly string[]): string =>
    dice.pick(['', '', ...choices.filter((choice) => parameters.includes(choice.split('=')[0]!))]);
  const option = oneOf(FILTERS[path] ? [...OPTIONS, `filter=${FILTERS[path]}`] : OPTIONS);
  const query = [oneOf(MODES), option].filter(Boolean).join('&');
  const objects = Object.entries({ ...OBJECTS, ...(/recurse|keys/.test(option) && { '{key}': '{prefix}' }) });
  const name = `GET ${objects.reduce((text, [from, to]) => text.replace(from, to), path)}${query && `?${query}`}`;
  return { name, send: (caller) => caller.http(name) };
}

const kindsOf = (table: Readonly<Record<string, Kind['send']>>): readonly Kind[] =>
  Object.entries(table).map(([name, send]) => ({ name, send }));

const register = (caller: Caller, name: string, tag: string): Promise<unknown> =>
  caller.http('PUT /agent/service/register', { Name: caller.fill(name), Port: 80, Tags: [tag] });

/** A description does not say which writes belong together, so they are listed here. */
export const WRITES = kindsOf({
  'KV write': (caller) => caller.http('PUT /kv/{key}', caller.value()),
  'read and check-and-set': async (caller) => {
    const [{ ModifyIndex }] = JSON.parse(await caller.http('GET /kv/{key}')) as [{ ModifyIndex: number }];
    await caller.http(`PUT /kv/{key}?cas=${ModifyIndex}`, caller.value());
  },
  'lock and unlock': async (caller) => {
    for (const verb of ['acquire', 'release']) await caller.http(`PUT /kv/{team}/lock?${verb}={session}`);
  },
  transaction: (caller) =>
    caller.http('PUT /txn', [
      { KV: { Verb: 'get', Key: caller.fill('{key}') } },
      { KV: { Verb: 'set', Key: caller.fill('{key}'), Value: caller.value().toString('base64') } },
    ]),
  'TTL update': (caller) => caller.http('PUT /agent/check/pass/service:{local}'),
  'session renewal': (caller) => caller.http('PUT /session/renew/{session}'),
  registration: (caller) => register(caller, '{team}-job', caller.value().toString('hex', 0, 4)),
});

export const LOOKUPS = kindsOf({
  'DNS A': (caller) => caller.resolve('A', '{service}.service.consul'),
  'DNS SRV': (caller) => caller.resolve('SRV', '{service}.service.consul'),
  'DNS node': (caller) => caller.resolve('A', '{node}.node.consul'),
  'DNS prepared query': (caller) => caller.resolve('A', '{query}.query.consul'),
});

/** Each team follows these on every agent. */
export const WATCHED = { setting: '/kv/{team}/setting?raw', instances: '/health/service/{team}-app?passing' } as const;

export const WAKE_UPS = kindsOf({
  'a setting reaches a watcher': (caller) =>
    caller.watched(WATCHED.setting, (mark) => caller.http('PUT /kv/{team}/setting', { mark })),
  'an instance reaches a watcher': (caller) =>
    caller.watched(WATCHED.instances, (mark) => register(caller, '{team}-app', mark)),
});
