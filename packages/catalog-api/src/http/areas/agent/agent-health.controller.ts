import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { serverError } from '@tribune/platform/http-error';
import { aggregatedStatus, isMaintenance, type HealthCheck } from '@tribune/model';
import type { AgentApi, LocalService } from '@tribune/protocol';
import type { Call } from '../../call';
import { bytes, json, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { AGENT, OPTIONS } from '../../../wiring/tokens';
import { aggregatedCheckJson } from './check-entry.json';
import { LocalServices } from './local-services';
import { serviceEntryJson } from './service-entry.json';
import { storedTail } from '../../local-tenant';

type Aggregate = 'passing' | 'warning' | 'critical' | 'maintenance';

const STATUS_CODES: Readonly<Record<Aggregate, number>> = {
  passing: 200,
  warning: 429,
  critical: 503,
  maintenance: 503,
};
/** From best to worst. */
const RANK: readonly Aggregate[] = ['passing', 'warning', 'critical', 'maintenance'];

/** `/v1/agent/health/service/…`: the health of local services as an HTTP status code, for load balancers. */
@Controller()
export class AgentHealthController {
  constructor(
    @Inject(AGENT) private readonly agent: AgentApi,
    private readonly services: LocalServices,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/agent/health/service/id/{id}')
  async byId(call: Call): Promise<Reply> {
    if (call.tail === '') throw serverError('Missing serviceID');
    const id = storedTail(call, this.options);
    const [service] = await this.services.all((one) => one.id === id);
    // An unknown token must not learn which services exist.
    await call.caller.grant();
    if (!service) return unknownId(call, call.tail);
    await call.caller.require(toRead.service(service.service.service));
    const { status, entry } = aggregate(
      service,
      await this.checksFor([service]),
      this.options.datacenter,
      call.hasTenants,
    );
    return answer(call, status, entry);
  }

  @Serves('GET /v1/agent/health/service/name/{service}')
  async byName(call: Call): Promise<Reply> {
    if (call.tail === '') throw serverError('Missing service Name');
    const name = storedTail(call, this.options);
    await call.caller.require(toRead.service(name));
    const services = await this.services.all(({ service }) => service === name);
    if (services.length === 0) return unknownName(call, call.tail);
    const checks = await this.checksFor(services);
    const results = services.map((service) => aggregate(service, checks, this.options.datacenter, call.hasTenants));
    const worst = RANK[Math.max(...results.map(({ status }) => RANK.indexOf(status)))]!;
    return answer(
      call,
      worst,
      results.map(({ entry }) => entry),
    );
  }

  private checksFor(services: readonly LocalService[]): Promise<readonly HealthCheck[]> {
    const ids = new Set(services.map(({ service }) => service.id));
    return this.agent.checks(({ serviceId }) => serviceId === '' || ids.has(serviceId));
  }
}

function aggregate(
  { service }: LocalService,
  all: readonly HealthCheck[],
  datacenter: string,
  hasTenants: boolean,
): { readonly status: Aggregate; readonly entry: object } {
  const checks = all.filter(({ serviceId }) => serviceId === '' || serviceId === service.id);
  const status = checks.some(isMaintenance) ? 'maintenance' : aggregatedStatus(checks);
  const rows = checks.length === 0 ? [] : checks.map((check) => aggregatedCheckJson(check, hasTenants));
  return {
    status,
    entry: { AggregatedStatus: status, Service: serviceEntryJson(service, datacenter, hasTenants), Checks: rows },
  };
}

function answer(call: Call, status: Aggregate, value: unknown): Reply {
  const headers = ['X-Consul-Reason', status];
  return wantsText(call) ? plain(STATUS_CODES[status], status, headers) : json(value, headers, STATUS_CODES[status]);
}

function wantsText(call: Call): boolean {
  return call.query.get('format') === 'text' || (call.header('accept') ?? '').split(',').some(isPlainText);
}

const isPlainText = (range: string): boolean => range.split(';')[0]!.trim() === 'text/plain';

const plain = (status: number, body: string, headers: readonly string[]): Reply =>
  bytes('text/plain', body, headers, status);

function unknownId(call: Call, id: string): Reply {
  const reason = `ServiceId ${id} not found`;
  const headers = ['X-Consul-Reason', reason];
  if (wantsText(call)) return plain(404, reason, headers);
  return json({ AggregatedStatus: 'critical', Service: null, Checks: null }, headers, 404);
}

function unknownName(call: Call, name: string): Reply {
  const reason = `ServiceName ${name} Not Found`;
  const headers = ['X-Consul-Reason', reason];
  return wantsText(call) ? plain(404, reason, headers) : json([], headers, 404);
}
