import type { Grant } from '@tribune/acl';
import { ClientLimits, teamOf } from '@tribune/client-limits';
import type { RequestCategory } from '@tribune/config-entry';
import type { Clock, Logger, Metrics } from '@tribune/platform';
import { entryKind, type EntryKind } from '@tribune/model';
import { RETRY_ELSEWHERE, RETRY_LATER, type Topic } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { Write } from './admission/write';
import type { RequestAccess } from './request-access';
import { requestLimitsOf, type RequestLimitOptions, type RequestLimits } from './request-limits';

/** Entries have their category in the table of their kinds. */
const CATEGORIES: ReadonlyMap<string, RequestCategory> = new Map<string, RequestCategory>([
  ['kv', 'KV'],
  ['txn', 'Txn'],
  ...['register', 'deregister', 'override'].map((kind) => [kind, 'Catalog'] as const),
  ...['session-create', 'session-destroy'].map((kind) => [kind, 'Session'] as const),
  ['coordinate-update', 'Coordinate'],
]);

const categoryOf = (kind: string): EntryKind['limitedAs'] => CATEGORIES.get(kind) ?? entryKind(kind)?.limitedAs;

export interface ServerLimitsCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly view: View;
  readonly access: RequestAccess;
}

/** All limits of requests at a server: that of its configuration for all clients together, and those for each client. */
export class ServerLimits {
  private ofAll: RequestLimits | undefined;
  private readonly ofClients: ClientLimits;

  constructor(
    options: { readonly requestLimits?: RequestLimitOptions },
    private readonly collaborators: ServerLimitsCollaborators,
  ) {
    const { access, logger, view } = collaborators;
    this.ofClients = new ClientLimits({ ...collaborators, logger: logger.child('rate-limit') });
    this.ofClients.follow(view, access.tokens);
    this.reload(options);
  }

  reload(options: { readonly requestLimits?: RequestLimitOptions }): void {
    this.ofAll = requestLimitsOf(options, this.collaborators);
  }

  get hasReadRate(): boolean {
    return this.ofAll?.hasReadRate ?? false;
  }

  /** Whether this server must see each read of a topic by this token, because it can count for a limit. */
  countsReads(topic: Topic, grant: Grant): boolean {
    const { ofClients } = this;
    if (ofClients.isOn || this.hasReadRate) return true;
    if (!ofClients.hasNamespaceRates) return false;
    const team = teamOf(grant);
    if (team) return ofClients.hasRateFor(team);
    if (topic.kind === 'kvPrefix') return ofClients.hasRateFor(topic.prefix);
    if (topic.kind === 'service') return ofClients.hasRateFor(topic.service);
    // The topics of a node and of the catalog serve reads in any namespace.
    return topic.kind === 'node' || topic.kind === 'catalog';
  }

  refusesRead(): boolean {
    return this.ofAll?.refuses('read') ?? false;
  }

  /** Undefined: it is accepted. */
  refusalOfWrite(write: Write): string | undefined {
    if (this.ofAll?.refuses('write')) return RETRY_LATER;
    if (!this.ofClients.isOn) return undefined;
    if (write.kind !== 'batch') return this.refusalAs(categoryOf(write.kind), write);
    // A batch counts once for each category that it writes.
    const categories = new Set(['kv', ...write.batchEntries.map(({ kind }) => kind)].map(categoryOf));
    return [...categories].some((category) => this.refusalAs(category, write)) ? RETRY_ELSEWHERE : undefined;
  }

  private refusalAs(category: EntryKind['limitedAs'], { by: { token = '', origin } }: Write): string | undefined {
    if (category === 'exempt') return undefined;
    const request = { op: 'write', category, token, node: origin.node, address: origin.address } as const;
    return this.ofClients.refuses(request) ? RETRY_ELSEWHERE : undefined;
  }

  /** Counts a write for the request rate in the quota of its namespace. Undefined: it is accepted. */
  refusalOfWriteIn(tenant: Tenant): string | undefined {
    return this.ofClients.refusalIn(tenant, 'write');
  }

  stop(): void {
    this.ofClients.stop();
  }
}
