import { randomUUID } from 'node:crypto';
import { headersOf, management } from '../fixture/callers';
import { DEFAULT } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HTTP_READS } from '../operations/http-reads';
import { OTHER_READS, sendGrpc, sendRpc, type Sending } from '../operations/other-reads';
import { requestOf } from '../operations/routes';
import type { HttpConnections } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import { isSelected, type Report } from './report';

export type Kind = 'key' | 'instance';

const OPERATIONS_MAX = 128;
/** A page says how to get the rest. */
const NEXT_PAGE = /"(Next|nextPageToken)":"[^"]/;

/** Keys and instances that the samples of reads find. Each has a name that occurs nowhere else. */
export class Bulk {
  readonly counts: Record<Kind, number> = { key: 0, instance: 0 };

  constructor(private readonly world: World) {}

  /** The new rows have a value or a tag of this size. */
  async growTo(kind: Kind, total: number, bytes = 1): Promise<void> {
    const step = Math.min(OPERATIONS_MAX, Math.ceil(200_000 / bytes));
    while (this.counts[kind] < total) {
      const length = Math.min(step, total - this.counts[kind]);
      const operations = Array.from({ length }, () => rowOf(kind, this.counts[kind]++, 'x'.repeat(bytes)));
      await this.world.cluster.manage('PUT /v1/txn', operations);
    }
  }

  isWhole(kind: Kind, { body }: Response): boolean {
    return new Set(body.match(new RegExp(`bulk-${kind}-\\d+`, 'g'))).size === this.counts[kind];
  }
}

const rowOf = (kind: Kind, at: number, text: string): object =>
  kind === 'key'
    ? { KV: { Verb: 'set', Key: `web/bulk-key-${at}`, Value: btoa(text) } }
    : { Service: { Verb: 'set', Node: 'web', Service: { ID: `bulk-instance-${at}`, Service: 'web', Tags: [text] } } };

export interface Read {
  readonly name: string;
  readonly agents: readonly Agent[];
  send(agent: Agent): Promise<Response>;
}

const sendingAt = (world: World, agent: Agent): Sending => ({
  ...{ world, agent, caller: management, naming: {} },
  subject: world.of(DEFAULT).web,
});

function allReads(world: World, http: HttpConnections): readonly Read[] {
  const { agents } = world.cluster;
  const overHttp = HTTP_READS.filter(({ route }) => !route.description.isStream).map(
    ({ name, route, sample }): Read => {
      const request = { ...requestOf(route, sample, world.of(DEFAULT).web), headers: headersOf(management) };
      return { name, agents, send: async (agent) => (await http.open(agent, request))() };
    },
  );
  const others = OTHER_READS.map(({ name, isConsulRpc, send }): Read => ({
    name,
    agents: agents.filter(({ isServer }) => isServer || !isConsulRpc),
    send: (agent) => send(sendingAt(world, agent)),
  }));
  return [...overHttp, ...others].filter(({ name }) => isSelected(name));
}

/** Returns the reads that list all rows of each kind while there are few. */
export async function listingReads(world: World, http: HttpConnections, bulk: Bulk): Promise<Record<Kind, Read[]>> {
  const found: Record<Kind, Read[]> = { key: [], instance: [] };
  for (const read of allReads(world, http)) {
    const response = await read.send(world.cluster.leader);
    for (const kind of ['key', 'instance'] as const) if (bulk.isWhole(kind, response)) found[kind].push(read);
  }
  return found;
}

/** A linearizable read brings each agent up to date first, because some samples are stale reads. */
export async function checkWholeOrError(
  { cluster }: World,
  reads: readonly Read[],
  isWhole: (response: Response) => boolean,
  report: Report,
): Promise<void> {
  for (const agent of cluster.agents) await cluster.send('GET /v1/kv/web?consistent', undefined, agent);
  for (const { name, agents, send } of reads)
    for (const agent of agents) {
      const response = await send(agent);
      if (response.status < 400 && !NEXT_PAGE.test(response.body) && !isWhole(response))
        report.add(name, 'succeeds in part', agent.role, response);
    }
}

export interface KeyOperation {
  readonly Verb: string;
  readonly Key: string;
}

type Transact = (operations: readonly KeyOperation[], sending: Sending) => Promise<Response>;

const TRANSACTIONS: Readonly<Record<string, Transact>> = {
  HTTP: (operations, { world, agent, caller }) =>
    world.cluster.send(
      'PUT /v1/txn',
      operations.map((KV) => ({ KV })),
      agent,
      caller.token,
    ),
  gRPC(operations, sending) {
    const ops = operations.map(({ Verb, Key }) => ({ verb: Verb.toUpperCase().replace('-', '_'), key: Key }));
    return sendGrpc('tribune.kv.v1.KV/Txn', { ops }, sending);
  },
  "Consul's RPC"(operations, sending) {
    const Ops = operations.map(({ Verb, Key }) => ({ KV: { Verb, DirEnt: { Key } } }));
    return sendRpc(operations.some(({ Verb }) => Verb === 'set') ? 'Txn.Apply' : 'Txn.Read', { Ops }, sending);
  },
};

/** Sends the reads on every path, alone and with a write. That must be applied exactly if all `rows` are returned. */
export async function checkTransactions(
  world: World,
  reads: readonly KeyOperation[],
  rows: number,
  report: Report,
  interfaces = Object.keys(TRANSACTIONS),
): Promise<void> {
  const isWhole = ({ status, body }: Response): boolean =>
    status === 200 && body.split('bulk-key-').length - 1 === rows;
  for (const name of interfaces)
    for (const agent of world.cluster.agents.filter(({ isServer }) => isServer || name !== "Consul's RPC")) {
      const [Key, transact] = [randomUUID(), TRANSACTIONS[name]!];
      const read = await transact(reads, sendingAt(world, agent));
      if (read.status < 400 && !isWhole(read)) report.add(name, 'a read succeeds in part', agent.role, read);
      const write = await transact([{ Verb: 'set', Key }, ...reads], sendingAt(world, agent));
      const isApplied = (await world.cluster.send(`GET /v1/kv/${Key}`)).status === 200;
      if (isApplied ? !isWhole(write) : write.status < 400)
        report.add(name, `a write is ${isApplied ? '' : 'not '}applied, against its response`, agent.role, write);
    }
}

/** Keys that a token may not read must not decide its response, which would tell their size. */
export async function checkHiddenKeys(world: World, reads: readonly KeyOperation[], report: Report): Promise<void> {
  for (const [name, transact] of Object.entries(TRANSACTIONS))
    for (const writes of [[], [{ Verb: 'set', Key: 'other/written' }]]) {
      const sending = { ...sendingAt(world, world.cluster.leader), caller: world.prefixTeam };
      const response = await transact([...writes, ...reads], sending);
      if (response.status !== 200 || response.body.includes('bulk-key-'))
        report.add(name, 'hidden keys decide the response', world.prefixTeam.name, response);
    }
}
