import { asksForPeer } from '@tribune/http-api';
import type { Permits } from '@tribune/replica';
import type { Call } from './call';
import type { CatalogApiOptions } from './options';

/** Their handlers read nothing but the topics that they name to `Reads`. */
const READS: ReadonlySet<string> = new Set([
  '/v1/kv/',
  '/v1/health/service/',
  '/v1/health/connect/',
  '/v1/health/node/',
  '/v1/health/checks/',
  '/v1/health/state/',
  '/v1/catalog/service/',
  '/v1/catalog/connect/',
  '/v1/catalog/node/',
  '/v1/catalog/node-services/',
  '/v1/catalog/nodes',
  '/v1/catalog/services',
  '/v1/connect/ca/roots',
  '/v1/agent/connect/ca/roots',
]);

const isKeyWrite = ({ route, method }: Call): boolean =>
  route === '/v1/kv/' && (method === 'PUT' || method === 'DELETE');

/** Such a request can be handed over after its body has been read, which is too late for `Expect`. */
const mayHandOverLate = ({ headers }: Call): boolean => headers.expect === undefined;

/** Chooses the requests that a client agent with access control tries to answer in the place of its servers. */
export class StandIn {
  constructor(
    private readonly permits: Permits,
    private readonly options: Pick<CatalogApiOptions, 'datacenter' | 'limits'>,
  ) {}

  accepts(call: Call): boolean {
    if (call.query.size > 0 && this.needsServers(call)) return false;
    if (call.route === '/v1/agent/connect/authorize') return !call.hasTenants && mayHandOverLate(call);
    if (call.route === '/v1/session/renew/') return !call.hasTenants && this.permits.areServed;
    return call.method === 'GET' ? READS.has(call.route) : this.acceptsWrite(call);
  }

  /** The leader checks the token of a proposal. Servers may accept larger values than this agent is configured for. */
  private acceptsWrite(call: Call): boolean {
    if (!isKeyWrite(call) && !(call.route === '/v1/txn' && mayHandOverLate(call))) return false;
    const { 'content-length': length = 0, 'transfer-encoding': encoding } = call.headers;
    return this.permits.areServed && encoding === undefined && Number(length) <= this.options.limits.kvMaxValueSize;
  }

  private needsServers({ query, reach }: Call): boolean {
    const isElsewhere = ['dc', 'datacenter'].some((name) => !['', this.options.datacenter].includes(query.get(name)));
    return isElsewhere || asksForPeer(reach, query) || reach.askedOfServers.some((name) => query.has(name));
  }
}
