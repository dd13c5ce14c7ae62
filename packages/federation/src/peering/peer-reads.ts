import { forbidden, type Authorizer } from '@tribune/acl';
import { chosenHeaders, type Asker, type PassedAnswer, type PassedCall } from '@tribune/pipeline/forwarding';
import { asksForPeer, encodeJson, parseJson, type ApiPath, type JsonLayout, type KnownReach } from '@tribune/http-api';
import { BoundedMap, timeoutSignal } from '@tribune/platform';
import type { Query } from '@tribune/platform/http';
import { HttpError, serverError } from '@tribune/platform/http-error';
import { inPartitionOf, type CheckServiceNode } from '@tribune/model';
import type { View } from '@tribune/state-store';
import {
  ANY_NAMESPACE,
  DEFAULT_TENANT,
  inDefaultTenant,
  isDefaultTenant,
  isQualified,
  localName,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { RemoteCatalogs } from '../datacenters/remote-catalogs';
import { instancesIn } from './imported-instances';
import { peeringNamed, type Peering } from './peering';
import { Peers, type PeerAnswer } from './peers';
import { importedInstances, importedNames } from './stream/imported-rows';
import { storedSidecarOf } from './stream/imports';

/** Answers that are kept for the time in which a peer cannot be reached. */
const KEPT_MAX = 256;
const KEPT_BYTES_MAX = 256 << 10;
/** For those who cannot wait for long, such as DNS. */
const ANSWER_MS = 3_000;

const PASSED_ON = [
  'X-Consul-Index',
  'X-Consul-Knownleader',
  'X-Consul-Lastcontact',
  'X-Consul-Query-Backend',
  'X-Tribune-Protection',
];

/** A read that can be about a peer. */
interface Read extends PassedCall {
  readonly reach: KnownReach;
  readonly query: Query;
  readonly layout: JsonLayout;
  /** @default the default tenant */
  readonly tenant?: Tenant;
}

/** Reads of services that a peer exports (`?peer=`): the peer answers. Without a connection, its last answer stays valid. */
export class PeerReads {
  private readonly kept = new BoundedMap<string, PeerAnswer>({ sizeMax: KEPT_MAX });

  constructor(
    private readonly view: View,
    private readonly peers: Peers,
    private readonly remote: RemoteCatalogs,
  ) {}

  /** Undefined if no peer is asked for, or it exports nothing to this cluster. */
  answer(call: Read): Promise<PassedAnswer> | undefined {
    if (!asksForPeer(call.reach, call.query)) return undefined;
    const peer = this.connected(inDefaultTenant(call.query.get('peer')));
    // A peer of an earlier version has no namespaces, and is known only to the default partition.
    return peer && isDefaultTenant(call.tenant ?? DEFAULT_TENANT) ? this.read(call, peer) : undefined;
  }

  /** What a peer exports of a service; nothing for an unknown peer. The service is qualified with the partition of the peering. */
  async instances(
    given: string,
    { service, connect }: { readonly service: StoredName; readonly connect: boolean },
    caller: Asker,
  ): Promise<readonly CheckServiceNode[]> {
    const name = inPartitionOf(service, localName(given));
    const servers = this.remote.peersFor?.(() => caller.token);
    if (servers) return (await servers.instances({ peer: localName(name), service, connect })).value;
    if (importedNames(this.view.tables, name))
      return this.stored(name, connect ? storedSidecarOf(service) : service, caller);
    const peer = this.connected(name);
    if (!peer || isQualified(service)) return [];
    const path: ApiPath = `/v1/health/${connect ? 'connect' : 'service'}/${encodeURIComponent(service)}`;
    const { body } = await this.ask(peer, path, caller, timeoutSignal(ANSWER_MS));
    return instancesIn(body);
  }

  private async stored(peer: StoredName, service: StoredName, caller: Asker): Promise<readonly CheckServiceNode[]> {
    const { authorizer } = await caller.grant();
    if (!mayReadImported(authorizer, tenantOf(service))) throw forbidden();
    return importedInstances(this.view.tables, peer, service);
  }

  /** Returns the peer if it has an earlier version and must be queried. A peering that began with a stream has no secret for that. */
  private connected(name: StoredName): Peering | undefined {
    if (importedNames(this.view.tables, name)) return undefined;
    const peer = peeringNamed(this.view.tables, name);
    return peer?.contact && peer.secret !== '' && peer.State === 'ACTIVE' ? peer : undefined;
  }

  private async read(call: Read, peer: Peering): Promise<PassedAnswer> {
    const answer = await this.ask(peer, pathAt(call.url), call.caller, call.signal);
    const rows = (parseJson(answer.body) as object[] | null) ?? [];
    const headers = chosenHeaders(answer.headers, PASSED_ON);
    const content = rows.map((row) => ofPeer(row, peer.Name));
    return {
      status: 200,
      headers: ['Content-Type', 'application/json', ...headers],
      body: { kind: 'bytes', bytes: encodeJson(content, call.layout) },
    };
  }

  private async ask(peer: Peering, path: ApiPath, caller: Asker, signal: AbortSignal): Promise<PeerAnswer> {
    const { authorizer } = await caller.grant();
    if (!mayReadImported(authorizer)) throw forbidden();
    const name = peer.Name;
    const key = `${name} ${withoutIndex(path)}`;
    const last = this.kept.get(key);
    // Blocking queries still take their time, so that clients do not repeat them at once.
    if (last && this.peers.status(name)?.isFailing && !path.includes('index=')) return last;
    const answer = await this.peers.ask(peer, { path, signal }).then(
      (fresh) => this.keep(key, fresh),
      (error: unknown) => this.kept.get(key) ?? unreachable(name, error),
    );
    if (answer.status !== 200) throw new HttpError(answer.status, answer.body);
    return answer;
  }

  private keep(key: string, answer: PeerAnswer): PeerAnswer {
    if (answer.status !== 200 || answer.body.length > KEPT_BYTES_MAX) return answer;
    this.kept.set(key, answer);
    return answer;
  }
}

/** As in Consul: for applications, and for those who see all services here. */
export const mayReadImported = (authorizer: Authorizer, tenant: Tenant = DEFAULT_TENANT): boolean =>
  authorizer.allowsAny('service', 'write', { partition: tenant.partition, namespace: ANY_NAMESPACE }) ||
  authorizer.allowsAll('service', 'read', tenant);

function unreachable(peer: string, error: unknown): never {
  throw serverError(`peer ${JSON.stringify(peer)} cannot be reached: ${(error as Error).message}`);
}

/** The parameters that are for the peer. */
function pathAt(url: string): ApiPath {
  const mark = url.indexOf('?');
  const parameters = new URLSearchParams(mark < 0 ? '' : url.slice(mark));
  for (const own of ['peer', 'token', 'dc', 'datacenter', 'pretty', 'ns', 'partition']) parameters.delete(own);
  const text = parameters.toString();
  return ((mark < 0 ? url : url.slice(0, mark)) + (text === '' ? '' : `?${text}`)) as ApiPath;
}

const withoutIndex = (path: string): string => path.replace(/([?&])(index|wait)=[^&]*/g, '$1');

type Row = Readonly<Record<string, unknown>>;

/** Rows name the peer that they are from. */
export function ofPeer(row: object, peer: string): object {
  const { Node, Service, Checks } = row as Row;
  if (Node === undefined || typeof Node === 'string') return { ...row, PeerName: peer };
  return {
    ...row,
    Node: { ...(Node as Row), PeerName: peer },
    Service: { ...(Service as Row), PeerName: peer },
    Checks: ((Checks as Row[] | null) ?? []).map((check) => ({ ...check, PeerName: peer })),
  };
}
