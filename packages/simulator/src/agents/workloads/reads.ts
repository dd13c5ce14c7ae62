import type { Agent } from '../deployment';
import type { Call } from '../clients';
import type { Outcome, Subject } from '../history';
import { TOKENS } from '../settings';
import { CATALOG, DNS_NAME, KEY, KV, outcomeOfCall, outcomeOfHttp, versionIn } from './subjects';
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
];

const httpRead = (subject: Subject, path: string, body?: object): Read => ({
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

const DNS_READ: Read = {
  ...{ subject: 'service', via: 'DNS', isLinearizable: false, token: TOKENS.dns },
  async send({ clients }, agent) {
    const { code, addresses } = await clients.resolve(agent, DNS_NAME);
    return { outcome: code === 'NOERROR' || code === 'NXDOMAIN' ? versionIn(addresses.join()) : 'failed', text: code };
  },
};

const READS: readonly Read[] = [
  ...HTTP_PATHS.flatMap(([subject, path]) => ['', '', '&stale'].map((mode) => httpRead(subject, path + mode))),
  httpRead('service', '/health/service/web?ns=shop&cached'),
  httpRead('service', '/catalog/service/web?ns=shop&cached'),
  httpRead('key', '/txn?ns=shop', [{ KV: { Verb: 'get', Key: KEY } }]),
  ...grpcReads('key', KV, 'Get', { key: KEY }),
  ...grpcReads('key', KV, 'List', { prefix: 'config/' }),
  ...grpcReads('service', CATALOG, 'Instances', { service: 'web' }),
  ...[DNS_READ, DNS_READ, DNS_READ, DNS_READ],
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
