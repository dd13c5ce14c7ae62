import { intentionRecord } from '@tribune/http-api';
import {
  createIntention,
  decodeIntention,
  deleteIntention,
  deleteIntentionById,
  exactIntention,
  gatewayServiceRecord,
  gatewayServices,
  intentionById,
  decideConnection,
  matchIntentions,
  namespaceProblem,
  parseQualifiedName,
  putIntention,
  resolvedExports,
  type Entry,
  type IngressGateway,
  type Intention,
  type IntentionChange,
  type Kind,
  type ServiceIntentions,
  type Stored,
} from '../src/index';
import { kindNamed } from '../src/kinds';
import { accepted } from '../src/testing/problem';
import type { Answer, Request } from './recordings';

const INTENTIONS = '/v1/connect/intentions';
const ID = '<ixl>';
const TIME = '2026-01-02T03:04:05Z';

/** Answers requests with this package alone. Undefined: the request needs more than that. */
export class Replay {
  private readonly entries = new Map<string, Entry>();

  answer({ method, path: given, body }: Request): Answer | undefined {
    const { pathname, searchParams } = new URL(given.replace('{{ixl}}', ID), 'http://localhost');
    const path = decodeURIComponent(pathname);
    if (searchParams.has('filter') || searchParams.has('cas')) return undefined;
    if (path === '/v1/config') return this.write(body);
    if (path.startsWith('/v1/config/')) return this.entry(method, path.slice('/v1/config/'.length));
    if (path === '/v1/exported-services' && searchParams.size === 0) return this.exports();
    if (path.startsWith('/v1/catalog/gateway-services/')) return this.gateway(path.split('/').at(-1)!);
    return path.startsWith(INTENTIONS)
      ? this.intention(method, path.slice(INTENTIONS.length + 1), searchParams, body)
      : undefined;
  }

  /** Takes over what Consul accepted for a reason that this package does not know. */
  keep({ path, body }: Request): void {
    if (path.startsWith('/v1/config?')) this.write(body);
  }

  private write(body: unknown): Answer | undefined {
    if (typeof body !== 'object' || body === null) return undefined;
    const given = body as Record<string, unknown>;
    if (!kindNamed(String(given.Kind ?? given.kind))) return undefined;
    const result = accepted(given);
    if (typeof result === 'string') return { text: result };
    this.entries.set(`${result.kind.kind}/${result.entry.Name}`, result.entry);
    return { json: true };
  }

  private entry(method: string, key: string): Answer | undefined {
    const kind = kindNamed(key.split('/')[0]!);
    if (method === 'DELETE') {
      this.entries.delete(key);
      return undefined;
    }
    const entry = this.entries.get(key);
    return kind && entry ? { json: kind.type.print(entry) } : undefined;
  }

  private ofKind(kind: string): readonly Entry[] {
    return [...this.entries.values()].filter((entry) => entry.Kind === kind);
  }

  private exports(): Answer {
    return { json: resolvedExports(this.all, 'default', []) };
  }

  private get all() {
    return {
      get: <E extends Entry>({ kind }: Kind<E>, key: string) => this.entries.get(`${kind}/${key}`) as E | undefined,
      ofKind: <E extends Entry>({ kind }: Kind<E>) => this.ofKind(kind) as E[],
    };
  }

  private gateway(name: string): Answer | undefined {
    const entry = ['ingress-gateway', 'terminating-gateway']
      .map((kind) => this.entries.get(`${kind}/${name}`))
      .find((one) => one !== undefined);
    if (!entry) return undefined;
    return {
      json: gatewayServices(stored(entry as IngressGateway), this.all, []).map((one) =>
        gatewayServiceRecord.print(one),
      ),
    };
  }

  private intention(method: string, rest: string, query: URLSearchParams, body: unknown): Answer | undefined {
    const all = this.ofKind('service-intentions').map((entry) => stored(entry as ServiceIntentions));
    if (rest === 'match') {
      const found = matchIntentions(all, query.get('by') as 'source', query.get('name')!.split('/').at(-1)!);
      return { json: { [query.get('name')!]: found.map((one) => intentionRecord.print(one)) } };
    }
    const source = query.get('source') ?? '';
    const destination = query.get('destination') ?? '';
    if (rest === 'check') return { json: { Allowed: decideConnection(all, { source, destination }).isAllowed } };
    if (rest === 'exact') {
      if (source === '' || destination === '' || method === 'POST') return undefined;
      return this.exact(method, all, { source, destination }, body);
    }
    return this.legacy(method, rest, all, body);
  }

  private exact(
    method: string,
    all: readonly Stored<ServiceIntentions>[],
    pair: { readonly source: string; readonly destination: string },
    body: unknown,
  ): Answer {
    const from = parseQualifiedName(pair.source, true);
    const to = parseQualifiedName(pair.destination, false);
    if (typeof from === 'string') return { text: `source "${pair.source}" is invalid: ${from}` };
    if (typeof to === 'string') return { text: to };
    const problem = namespaceProblem('SourceNS', from.namespace);
    if (problem !== undefined) return { text: problem };
    const previous = all.find(({ entry }) => entry.Name === to.name)?.entry;
    if (method === 'DELETE') return this.apply(deleteIntention(previous, from.name), true);
    if (method === 'GET') return found(exactIntention(all, { source: from.name, destination: to.name }));
    const given = { ...decoded(body), SourceName: from.name, DestinationName: to.name };
    return this.apply(putIntention(previous, given), true);
  }

  private legacy(
    method: string,
    id: string,
    all: readonly Stored<ServiceIntentions>[],
    body: unknown,
  ): Answer | undefined {
    const entries = all.map(({ entry }) => entry);
    if (method === 'GET') return id === '' ? undefined : found(intentionById(all, id));
    if (method === 'DELETE') return this.apply(deleteIntentionById(entries, id), true);
    const given = decoded(body);
    const previous = entries.find(({ Name }) => Name === given.DestinationName);
    return this.apply(createIntention(previous, given, { id: ID, time: TIME }), { ID });
  }

  private apply(change: IntentionChange, json: unknown): Answer {
    if (change.type === 'refused') return { text: change.problem };
    if (change.type === 'write') this.entries.set(`service-intentions/${change.entry.Name}`, change.entry);
    if (change.type === 'delete') this.entries.delete(`service-intentions/${change.name}`);
    return { json };
  }
}

const stored = <E extends Entry>(entry: E): Stored<E> => ({ entry, createIndex: 1, modifyIndex: 1 });

const found = (intention: Intention | undefined): Answer =>
  intention ? { json: intentionRecord.print(intention) } : { text: 'Intention not found' };

function decoded(body: unknown): Intention {
  const intention = decodeIntention(body);
  if (typeof intention === 'string') throw new Error(intention);
  return intention;
}
