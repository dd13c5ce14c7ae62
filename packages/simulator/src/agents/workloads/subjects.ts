import type { Agent } from '../deployment';
import type { CallResult, Response } from '../clients';
import type { Outcome, Subject, Write } from '../history';
import { NAMESPACE, TOKENS } from '../settings';
import type { Workload } from './workload';

export const KEY = 'config/version';
export const KV = 'tribune.kv.v1.KV';
export const CATALOG = 'tribune.catalog.v1.Catalog';
export const DNS_NAME = `web.service.${NAMESPACE}.ns.consul`;

const GRPC_DENIALS = new Set([7, 16]);

/** Each version is written as an address, so that it can be recognized in the responses of every interface. */
const textOf = (version: number): string => `10.200.${version >> 8}.${version & 255}`;

/** Finds the version in a response, also where it is in Base64. */
export function versionIn(text: string): number | 'empty' {
  const plain = text.replace(/"Value": ?"([^"]*)"/g, (_, value: string) => atob(value));
  const [, high, low] = /10\.200\.(\d+)\.(\d+)/.exec(plain) ?? [];
  return low === undefined ? 'empty' : Number(high) * 256 + Number(low);
}

export const outcomeOfHttp = ({ status, text }: Response): Outcome =>
  status === 200 || status === 404 ? versionIn(text) : status === 403 ? 'denied' : 'failed';

/** The text of a gRPC message, with its bytes as Latin-1. */
export const textOfMessage = (message: unknown): string =>
  JSON.stringify(message, (_key, value?: { type?: string; data: number[] }) =>
    value?.type === 'Buffer' ? Buffer.from(value.data).toString('latin1') : value,
  );

export const outcomeOfStatus = (code: number): Outcome => (GRPC_DENIALS.has(code) ? 'denied' : 'failed');

export const outcomeOfCall = ({ code, response }: CallResult<unknown>): Outcome =>
  code === 0 ? versionIn(textOfMessage(response)) : outcomeOfStatus(code);

/** Returns whether the write was acknowledged. */
type Writer = (workload: Workload, agent: Agent, text: string) => Promise<boolean>;

const put =
  (path: string, bodyOf: (text: string) => string | object, token: string = TOKENS.application): Writer =>
  async (workload, agent, text) =>
    (await workload.http(agent, { method: 'PUT', path, body: bodyOf(text), token })).status === 200;

const putByGrpc: Writer = async ({ clients }, agent, text) => {
  const request = { key: KEY, value: Buffer.from(text) };
  return (await clients.call(agent, { service: KV, method: 'Put', token: TOKENS.application, request })).code === 0;
};

const registration = (Address: string): object => ({
  ...{ Node: 'external', Address: '10.0.8.1' },
  Service: { Service: 'web', Namespace: NAMESPACE, Address, Port: 80, Connect: { Native: true } },
});

const WRITERS: Record<Subject, readonly Writer[]> = {
  key: [
    put(`/kv/${KEY}`, (text) => text),
    put('/txn', (text) => [{ KV: { Verb: 'set', Key: KEY, Value: btoa(text) } }]),
    putByGrpc,
  ],
  service: [put('/catalog/register', registration, TOKENS.operator)],
  entry: [put('/config', (version) => ({ Kind: 'service-defaults', Name: 'billing', Meta: { version } }))],
};

export const SUBJECTS = Object.keys(WRITERS) as readonly Subject[];

/**
 * Writes the next version of a subject through any agent and interface, after the earlier ones. Returns the version if that was
 * acknowledged.
 */
export function writeNext(workload: Workload, subject: Subject): Promise<number | undefined> {
  const earlier = workload.writing.get(subject) ?? Promise.resolve();
  const written = earlier.then(() => write(workload, subject));
  workload.writing.set(subject, written);
  return written;
}

async function write(workload: Workload, subject: Subject): Promise<number | undefined> {
  const { history, timeline } = workload;
  const version = history.writes.length + 1;
  const recorded: Write = { subject, version, sentMs: workload.nowMs, acknowledgedMs: Infinity };
  history.writes.push(recorded);
  if (!(await timeline.pick(WRITERS[subject])(workload, workload.anyAgent(), textOf(version)))) return undefined;
  recorded.acknowledgedMs = workload.nowMs;
  return version;
}
