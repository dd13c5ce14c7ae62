import type { Agent } from '../deployment';
import type { Call } from '../clients';
import type { Outcome, Subject } from '../history';
import { TOKENS } from '../settings';
import { CATALOG, DNS_NAME, INTENTION, KEY, KV, outcomeOfCall, outcomeOfHttp, versionIn } from './subjects';
import type { Workload } from './workload';

interface Read {
  readonly subject: Subject;
  readonly via: string;
  readonly isLinearizable: boolean;
  /** The token that applies whichever the application has. */
  readonly token?: string;
  send(workload: Workload, agent: Agent, token: string): Promise<{ outcome: Outcome; text: string }>;
}

export const HTTP_PATHS: readonly (readonly [Subject, string])[] = [
  ['key', `/kv/${KEY}?ns=shop`],
  ['key', '/kv/config/?recurse&ns=shop'],
  ['service', '/health/service/web?ns=shop'],
  ['service', '/health/connect/web?passing&ns=shop'],
  ['service', '/catalog/service/web?ns=shop'],
  ['service', '/catalog/node-services/external?ns=shop'],
  ['entry', '/config/service-defaults/billing?ns=shop'],
  ['intention', '/config/service-intentions/billing?ns=shop'],
  ['intention', '/connect/intentions/match?by=destination&name=shop/billing&ns=shop'],
];

const httpRead = (subject: Subject, path: string, body?: object | string): Read => ({
  ...{ subject, via: `HTTP ${path}`, isLinearizable: !/stale|cached/.test(path) },
  async send(workload, agent, token) {
    const response = await workload.http(agent, { method: body ? 'PUT' : 'GET', path, token, body });
    // A transaction reports a denied operation as a conflict.
    const isDenied = response.status === 409 && response.text.includes('Permission denied');
    return { outcome: isDenied ? 'denied' : outcomeOfHttp(response), text: response.text };
  },
});

const grpcReads = (subject: Subject, service: Call['service'], method: string, fields: object): Read[] =>
  ['LINEARIZABLE', 'STALE'].map((consistency) => ({
    ...{ subject, via: `gRPC ${method} ${consistency}`, isLinearizable: consistency === 'LINEARIZABLE' },
    async send({ clients }, agent, token) {
      const result = await clients.call(agent, { service, method, token, request: { ...fields, consistency } });
      return { outcome: outcomeOfCall(result), text: result.text };
    },
  }));

const dnsRead = (name: string): Read => ({
  ...{ subject: 'service', via: `DNS ${name}`, isLinearizable: false, token: TOKENS.dns },
  async send(workload, agent) {
    const { code, addresses } = await workload.clients.resolve(agent, workload.scoped(name));
    return { outcome: code === 'NOERROR' || code === 'NXDOMAIN' ? versionIn(addresses.join()) : 'failed', text: code };
  },
});

const DNS_READ = dnsRead(DNS_NAME);

/** It names no namespace, so that of its token applies. */
const READ_BY_TOKEN = httpRead('key', `/kv/${KEY}`);

const READS: readonly Read[] = [
  ...HTTP_PATHS.flatMap(([subject, path]) => ['', '', '&stale'].map((mode) => httpRead(subject, path + mode))),
  httpRead('service', '/health/service/web?ns=shop&cached'),
  httpRead('service', '/catalog/service/web?ns=shop&cached'),
  httpRead('key', '/txn?ns=shop', [{ KV: { Verb: 'get', Key: KEY } }]),
  // This body is too long for a message, so a client agent sends it through a tunnel.
  httpRead('key', '/txn', JSON.stringify([{ KV: { Verb: 'get', Key: KEY } }]).padEnd(70_000)),
  ...grpcReads('key', KV, 'Get', { key: KEY }),
  ...grpcReads('key', KV, 'List', { prefix: 'config/' }),
  ...grpcReads('service', CATALOG, 'Instances', { service: 'web' }),
  ...[DNS_READ, DNS_READ, DNS_READ, DNS_READ, dnsRead('web.query.consul')],
  // As in Consul, this response has no index, so it is no blocking query.
  httpRead('intention', `${INTENTION}&ns=shop`),
  httpRead('service', '/query/web/execute'),
  httpRead('service', '/query/web/execute?stale'),
  { ...httpRead('query', '/query'), token: TOKENS.operator },
];

async function perform(workload: Workload, agent: Agent, read: Read): Promise<void> {
  const { subject, via, isLinearizable, token = workload.anyToken() } = read;
  const sentMs = workload.nowMs;
  const { outcome, text } = await read.send(workload, agent, token);
  const reading = {
    subject,
    via,
    agent: agent.name,
    token,
    isLinearizable,
    sentMs,
    receivedMs: workload.nowMs,
    outcome,
  };
  workload.history.readings.push(typeof outcome === 'number' ? reading : { ...reading, text });
}

/** Reads any subject through any interface, with any token. */
export const readAny = (workload: Workload, agent: Agent): Promise<void> =>
  perform(workload, agent, workload.timeline.pick(READS));

export const readByDns = (workload: Workload, agent: Agent): Promise<void> => perform(workload, agent, DNS_READ);

/** A client agent answers this from its replica, so the checkers learn whether it reaches a leader while other reads hang. */
export const pollKey = (workload: Workload, agent: Agent): Promise<void> =>
  perform(workload, agent, { ...READ_BY_TOKEN, token: TOKENS.application });

/** A client agent defers the fence of this query. It must still include what was written before it began. */
export const awaitKey = (workload: Workload, agent: Agent, index: number): Promise<void> =>
  perform(workload, agent, { ...httpRead('key', `/kv/${KEY}?index=${index}&wait=10s`), token: TOKENS.application });

/** Their rows never change, but their indexes are those of whole tables. */
const CONSTANT_PATHS = ['/kv/missing', '/health/service/missing', '/catalog/node/missing', '/health/node/external'];

/** These show no version. Their indexes, refusals and failures are checked. */
const LIST_PATHS = [
  ...['/catalog/services', '/catalog/nodes', '/health/state/any', '/health/services', '/coordinate/nodes'],
  ...['/kv/?keys', '/session/list', '/lease/list', '/config/service-defaults', '/discovery-chain/web'],
  ...['/connect/intentions', '/connect/ca/roots', '/events?limit=5', '/search?q=web'],
];

/** Sends the same read to one agent after another, so that their indexes can be compared. */
export async function compareIndexes(workload: Workload): Promise<void> {
  const path = workload.timeline.pick(workload.timeline.pick([CONSTANT_PATHS, LIST_PATHS]));
  for (let count = 0; count < 3; count++) await workload.http(workload.anyAgent(), { path });
}

/** Uses a token at every agent at once, as a fleet does with one that has just been created or deleted. */
export const readEverywhere = (workload: Workload, token: string): Promise<unknown> =>
  Promise.all(workload.cluster.agents.map((agent) => perform(workload, agent, { ...READ_BY_TOKEN, token })));

/** Sends every read as soon as an agent listens again, as its waiting clients do. That is before it has any state. */
export async function greetRestart(workload: Workload, agent: Agent): Promise<void> {
  const { clients, timeline, ended } = workload;
  const over = AbortSignal.any([agent.exited, ended]);
  if (!over.aborted) await new Promise((resolve) => over.addEventListener('abort', resolve));
  while (!ended.aborted && (await clients.http(agent, { path: '/agent/version', token: '' })).status === 0)
    await timeline.sleep(100);
  if (!ended.aborted) await Promise.all([...new Set(READS)].map((read) => perform(workload, agent, read)));
}
