import type { Agent } from '../deployment';
import type { CallResult, Response } from '../clients';
import type { Outcome, Subject, Write } from '../history';
import { NAMESPACE, TOKENS } from '../settings';
import type { Workload } from './workload';

export const KEY = 'config/version';
export const KV = 'tribune.kv.v1.KV';
export const CATALOG = 'tribune.catalog.v1.Catalog';
export const DNS_NAME = `web.service.${NAMESPACE}.ns.consul`;

export const INTENTION = `/connect/intentions/exact?source=${NAMESPACE}/web&destination=${NAMESPACE}/billing`;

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
  (
    path: string,
    bodyOf: (text: string, namespace?: string) => string | object,
    token: string = TOKENS.application,
  ): Writer =>
  async (workload, agent, text) =>
    (
      await workload.http(agent, {
        method: 'PUT',
        path,
        body: bodyOf(text, workload.cluster.namespace || undefined),
        token,
      })
    ).status === 200;

const putByGrpc: Writer = async ({ clients }, agent, text) => {
  const request = { key: KEY, value: Buffer.from(text) };
  return (await clients.call(agent, { service: KV, method: 'Put', token: TOKENS.application, request })).code === 0;
};

/** Plans a directory at one agent, and applies that plan at another. */
const apply =
  (
    name: string,
    directoryOf: (text: string, namespace?: string) => object,
    token: string = TOKENS.application,
  ): Writer =>
  async (workload, agent, text) => {
    const body = directoryOf(text, workload.cluster.namespace || undefined);
    const plan = await workload.http(workload.workingAgent(), { method: 'POST', path: `/plan/${name}`, body, token });
    if (plan.status !== 200) return false;
    const { ID } = JSON.parse(plan.text) as { ID: string };
    return put(`/apply/${name}?plan=${ID}`, () => body, token)(workload, agent, text);
  };

/** Writes the key, changes only its flags, and undoes that change. An undo that went back too far would bring an earlier version. */
const putAndUndo: Writer = async (workload, agent, text) => {
  for (const flags of [0, 1])
    if (!(await put(`/kv/${KEY}?flags=${flags}`, () => text)(workload, agent, text))) return false;
  const read = await workload.http(agent, { path: `/kv/${KEY}` });
  const [row] =
    read.status === 200 ? (JSON.parse(read.text) as { Value: string; Flags: number; ModifyIndex: number }[]) : [];
  if (row?.Value !== btoa(text) || row.Flags !== 1) return false;
  return put(`/kv/${KEY}?undo=${row.ModifyIndex}`, () => '')(workload, workload.workingAgent(), text);
};

const defaults = (version: string): object => ({ Kind: 'service-defaults', Name: 'billing', Meta: { version } });

/** The first query finds the service, and the second carries the version. */
const queries = (version: string, Namespace?: string): object => ({
  Queries: [
    { Name: 'web', Service: { Service: 'web', Namespace } },
    { Name: 'tagged', Service: { Service: 'billing', Tags: [version] } },
  ],
});

const registration = (Address: string, Namespace?: string): object => ({
  ...{ Node: 'external', Address: '10.0.8.1' },
  Service: { Service: 'web', Namespace, Address, Port: 80, Connect: { Native: true } },
});

const WRITERS: Record<Subject, readonly Writer[]> = {
  key: [
    put(`/kv/${KEY}`, (text) => text),
    put('/txn', (text) => [{ KV: { Verb: 'set', Key: KEY, Value: btoa(text) } }]),
    putByGrpc,
    apply('keys', (text) => ({ Keys: [{ Key: KEY, Value: btoa(text) }] })),
    putAndUndo,
  ],
  service: [put('/catalog/register', registration, TOKENS.operator)],
  entry: [put('/config', defaults), apply('entries', (text) => ({ ConfigEntries: [defaults(text)] }))],
  intention: [put(INTENTION, (Description) => ({ Action: 'allow', Description }))],
  query: [apply('queries', queries, TOKENS.operator)],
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
  const agent = workload.workingAgent();
  if (!(await timeline.pick(WRITERS[subject])(workload, agent, textOf(version))))
    return void workload.failedMs.set(agent, workload.nowMs);
  recorded.acknowledgedMs = workload.nowMs;
  return version;
}
