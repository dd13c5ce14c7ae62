import { healthRecord } from '@tribune/consul-data/forms';
import type { CheckServiceNode } from '@tribune/model';
import { serviceHealth } from '@tribune/state-store';
import { inDefaultTenant, isQualified } from '@tribune/tenancy';
import type { Asker, ServerApi } from '../http/server-api';
import type { LocalState } from '../methods/local-state';
import type { InstanceRecord } from './subscription-events';

export interface Subject {
  readonly service: string;
  readonly connect: boolean;
  /** '' for the own one. */
  readonly datacenter: string;
  readonly peer: string;
}

/** An instance at one moment. */
export interface Sight {
  /** Names it among the instances of its service. */
  readonly key: string;
  /** Whether it is the same as at another moment. */
  equals(other: Sight): boolean;
  record(): InstanceRecord;
}

export interface Sighting {
  readonly index: number;
  readonly instances: readonly Sight[];
}

const keyOf = (node: string, id: string): string => `${node.toLowerCase()}/${id}`;

class LocalSight implements Sight {
  readonly key: string;

  constructor(private readonly row: CheckServiceNode) {
    this.key = keyOf(row.node.node, row.service.id);
  }

  /** Rows are replaced when they change. */
  equals(other: LocalSight): boolean {
    const [{ node, service, checks }, before] = [this.row, other.row];
    return (
      node === before.node &&
      service === before.service &&
      checks.length === before.checks.length &&
      checks.every((check, at) => check === before.checks[at])
    );
  }

  record(): InstanceRecord {
    return healthRecord(this.row) as InstanceRecord;
  }
}

/** The instances of a service here, first at once, and then after each change, until `signal` aborts. */
export async function* localHealth(
  state: LocalState,
  { service, connect }: Subject,
  { token, signal }: Pick<Asker, 'token' | 'signal'>,
): AsyncIterable<Sighting> {
  while (!signal.aborted) {
    const { index, value, changed } = await state.evaluate(token, (tables) => {
      const found = serviceHealth(tables, inDefaultTenant(service), { connect });
      // From now on: who is asked for the next one may come later than the next change.
      return { ...found, changed: state.change(found.watch, LOOK_MS, signal) };
    });
    // A terminating gateway of another namespace can lead to the service.
    const own = state.guard.isActive ? value.filter((row) => !isQualified(row.service.id)) : value;
    yield { index, instances: own.map((row) => new LocalSight(row)) };
    await changed;
  }
}

/** Rows can also change without a wake-up, such as with the time. Milliseconds. */
const LOOK_MS = 600_000;

class FarSight implements Sight {
  readonly key: string;
  private readonly text: string;

  constructor(private readonly json: InstanceRecord) {
    this.key = keyOf(String(json.Node['Node']), String(json.Service['ID']));
    this.text = JSON.stringify(json);
  }

  equals(other: FarSight): boolean {
    return this.text === other.text;
  }

  record(): InstanceRecord {
    return this.json;
  }
}

/** The same of another datacenter, or of a peered cluster: with blocking queries. */
export async function* farHealth(api: ServerApi, subject: Subject, asker: Asker): AsyncIterable<Sighting> {
  const { service, connect, datacenter, peer } = subject;
  for (let index = 0; !asker.signal.aborted;) {
    const query = { dc: datacenter, peer, stale: true, ...(index > 0 && { index }) };
    const question = { path: ['health', connect ? 'connect' : 'service', service], query } as const;
    const { headers, json } = await api.ask(question, asker);
    const next = Number(headers['x-consul-index'] ?? 1);
    // After a restore it can be lower, and a query with the former one would wait too long.
    index = next < index ? 0 : next;
    yield { index: next, instances: (json as readonly InstanceRecord[]).map((one) => new FarSight(one)) };
  }
}
