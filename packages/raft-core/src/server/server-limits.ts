import { ACL_KINDS } from '@tribune/acl';
import { ClientLimits } from '@tribune/client-limits';
import { KIND_NAMES, LIMIT_KINDS, type RequestCategory } from '@tribune/config-entry';
import type { Clock, Logger, Metrics } from '@tribune/platform';
import { FEDERATION_STATE, PEERING, PREPARED_QUERY } from '@tribune/model';
import { RETRY_ELSEWHERE, RETRY_LATER, type Sender } from '@tribune/protocol';
import { commandKind, type View } from '@tribune/state-store';
import type { RequestAccess } from './request-access';
import { requestLimitsOf, type RequestLimitOptions, type RequestLimits } from './request-limits';

const CATEGORIES: ReadonlyMap<string, RequestCategory> = new Map<string, RequestCategory>([
  ['kv', 'KV'],
  ['txn', 'Txn'],
  ...['register', 'deregister', 'override'].map((kind) => [kind, 'Catalog'] as const),
  ...['session-create', 'session-destroy'].map((kind) => [kind, 'Session'] as const),
  ['coordinate-update', 'Coordinate'],
  [PREPARED_QUERY, 'PreparedQuery'],
  [PEERING, 'Peering'],
  [FEDERATION_STATE, 'FederationState'],
  ...Object.values(ACL_KINDS).map((kind) => [kind, 'ACL'] as const),
  ...KIND_NAMES.map((kind) => [kind, 'ConfigEntry'] as const),
  ['service-intentions', 'Intention'],
]);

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
    const accessorOf = (token: string): string => access.grantOf(token)?.accessor ?? '';
    this.ofClients = new ClientLimits({ ...collaborators, logger: logger.child('rate-limit') });
    this.ofClients.follow(view, accessorOf);
    this.reload(options);
  }

  reload(options: { readonly requestLimits?: RequestLimitOptions }): void {
    this.ofAll = requestLimitsOf(options, this.collaborators);
  }

  get countsReads(): boolean {
    return this.ofClients.isOn || this.ofAll?.hasReadRate === true;
  }

  refusesRead(): boolean {
    return this.ofAll?.refuses('read') ?? false;
  }

  /** Undefined: it is accepted. */
  refusalOfWrite(command: Uint8Array, token: string, { node, address }: Sender): string | undefined {
    if (this.ofAll?.refuses('write')) return RETRY_LATER;
    if (!this.ofClients.isOn) return undefined;
    const { kind } = commandKind(command);
    // A limit that is too low can always be changed.
    if (LIMIT_KINDS.includes(kind)) return undefined;
    const request = { op: 'write', category: CATEGORIES.get(kind), token, node, address } as const;
    return this.ofClients.refuses(request) ? RETRY_ELSEWHERE : undefined;
  }

  stop(): void {
    this.ofClients.stop();
  }
}
