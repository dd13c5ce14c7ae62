import type { CheckServiceNode } from '@tribune/model';
import {
  ApiError,
  isFinal,
  type CatalogApi,
  type InstancesQuery,
  type Watch,
  type WatchCollaborators,
} from '@tribune/protocol';
import { decodedName } from '@tribune/tenancy';
import { PreparedQueries, type QueryLookup } from '../resolvers/query/prepared-queries';
import { CatalogFetch, type FetchLookup } from '../cache/catalog-fetch';
import type { CatalogReader, Lookup } from '../catalog/catalog-reader';
import { OnDemandMirror } from '../catalog/on-demand-mirror';
import type { PoolOptions } from '../catalog/watch-pool';
import { Contact } from './contact';

/** What resolvers read of a datacenter. */
export interface DatacenterData {
  readonly catalog: CatalogReader;
  /** The result of a prepared query; undefined if there is none with this name. */
  readonly preparedQuery: QueryLookup;
  /** Instances of the gateways that lead to a service, by `<kind>/<service>`. */
  readonly gatewayInstances: FetchLookup<readonly CheckServiceNode[]>;
}

export interface RemoteOptions extends PoolOptions {
  /** How long a datacenter may take to answer, and how long its data is used after the connection to it was lost. */
  readonly datacenterWaitMs: number;
}

/** `ingress/<service>` or `api-gateway/<service>` */
export function behindGateway(key: string): Pick<InstancesQuery, 'service' | 'ingress' | 'apiGateway'> {
  const [kind, service = ''] = key.split('/');
  return { service: decodedName(service), ...(kind === 'ingress' ? { ingress: true } : { apiGateway: true }) };
}

/** The failures that do not come from the datacenter itself. */
const UNREACHED: ReadonlySet<string> = new Set(['UNAVAILABLE', 'NOT_FOUND']);

/**
 * Another datacenter, through the catalog of this one. Each service that is asked for has one subscription, as long as it is used.
 * A datacenter that does not answer delays only the queries for it, and those not for long.
 */
export class RemoteDatacenter implements DatacenterData {
  readonly catalog: CatalogReader;
  readonly preparedQuery: DatacenterData['preparedQuery'];
  readonly gatewayInstances: DatacenterData['gatewayInstances'];
  private readonly contact: Contact;
  private readonly mirror: OnDemandMirror;

  constructor(
    private readonly name: string,
    options: RemoteOptions,
    collaborators: WatchCollaborators & { readonly catalog: CatalogApi },
    changed: (dependency: string) => void,
  ) {
    const { catalog, clock } = collaborators;
    this.contact = new Contact(options.datacenterWaitMs, clock, () => changed(name));
    const watched = { ...collaborators, catalog: this.watched(catalog) };
    this.mirror = new OnDemandMirror(options, watched, (dependency) => changed(`${name}/${dependency}`));
    void this.mirror.start();
    const at = { datacenter: name, consistency: 'stale' } as const;
    const silent = { kind: 'failed', reason: 'the datacenter does not answer' } as const;
    const queries = new PreparedQueries(
      (asked) => this.heardIn(() => catalog.executeQuery({ ...at, ...asked })),
      collaborators,
    );
    const gateways = new CatalogFetch(
      (key) => this.heardIn(() => catalog.instances({ ...at, ...behindGateway(key) })),
      collaborators,
    );
    this.preparedQuery = (query, client) => this.find(() => queries.lookup(query, client), silent);
    this.gatewayInstances = (key) => this.find(() => gateways.lookup(key), silent);
    this.catalog = this.reader();
  }

  get watchCount(): number {
    return this.mirror.watchCount;
  }

  async stop(): Promise<void> {
    this.contact.stop();
    await this.mirror.stop();
  }

  private reader(): CatalogReader {
    const read = <T>(find: () => Lookup<T>): Lookup<T> => {
      const found = this.find(find, { kind: 'unreachable' } as const);
      if (found.kind !== 'known') return found;
      const sources = found.sources.map((source) => ({ ...source, dependency: `${this.name}/${source.dependency}` }));
      return { ...found, sources: [...sources, { dependency: this.name }] };
    };
    return {
      node: (name) => read(() => this.mirror.node(name)),
      isAboveNode: (name) => read(() => this.mirror.isAboveNode(name)),
      nodeWithAddress: (address) => read(() => this.mirror.nodeWithAddress(address)),
      instances: (name) => read(() => this.mirror.instances(name)),
      connectInstances: (name) => read(() => this.mirror.connectInstances(name)),
    };
  }

  private find<Found extends { readonly kind: string }, Failed>(
    find: () => Found | { readonly kind: 'awaited'; readonly until: Promise<void> },
    failed: Failed,
  ): Found | Failed | { readonly kind: 'awaited'; readonly until: Promise<void> } {
    const { contact } = this;
    if (contact.isSilent && !contact.takeProbe()) return failed;
    const found = find();
    if (contact.isSilent) return failed;
    if (found.kind !== 'awaited' || !('until' in found)) return found;
    return contact.isCrowded ? failed : { kind: 'awaited', until: contact.wait(found.until) };
  }

  /** The same catalog in this datacenter, whose answers are noticed. */
  private watched(catalog: CatalogApi): Pick<CatalogApi, 'watch' | 'watchNodes' | 'listNodes'> {
    const { name: datacenter } = this;
    return {
      watch: (service, options, signal) =>
        this.heardFrom(() => catalog.watch(service, { ...options, datacenter }, signal)),
      watchNodes: (options, signal) => this.heardFrom(() => catalog.watchNodes({ ...options, datacenter }, signal)),
      listNodes: (options) => this.heardIn(() => catalog.listNodes({ ...options, datacenter })),
    };
  }

  private async *heardFrom<Event>(open: () => Watch<Event>): AsyncGenerator<Event> {
    this.contact.expect();
    try {
      for await (const event of open()) {
        this.contact.heard();
        yield event;
      }
    } catch (error) {
      throw this.noticed(error);
    }
  }

  private async heardIn<T>(ask: () => Promise<T>): Promise<T> {
    try {
      const answer = await ask();
      this.contact.heard();
      return answer;
    } catch (error) {
      throw this.noticed(error);
    }
  }

  /** A refusal is an answer, too. So is that the agent has none stored, which it may have for other names. */
  private noticed(error: unknown): unknown {
    if (isFinal(error) || (error instanceof ApiError && !UNREACHED.has(error.code))) this.contact.heard();
    else this.contact.expect();
    return error;
  }
}
