import { Controller, Inject } from '@nestjs/common';
import { parseGoDuration } from '@tribune/http-api';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import {
  LEASED_NODE,
  leaseRegistrationFromJson,
  leaseRegistrationIn,
  type LeaseKey,
  type ServiceInstance,
} from '@tribune/model';
import { ApiError, type Topic } from '@tribune/protocol';
import { nodeServices, serviceInstances, type Indexed, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { readDefinition } from '../agent/agent-request';
import type { Evaluated } from '../../answers/content';
import { FILTERED } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { leasedInstanceJson, leaseRowJson } from './lease.json';
import { Leases } from '../../../core/lease/leases';
import { refuseMarkedNames } from '../catalog/registration-tenant';

/** `/v1/lease`: registration without an agent. Consul does not have it. */
@Controller()
export class LeaseController {
  constructor(
    private readonly leases: Leases,
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('PUT /v1/lease/register')
  async register(call: Call): Promise<Reply> {
    const { definition, tenant = {} } = await readDefinition(call, this.options.limits.bodyBytesMax, (value) =>
      leaseRegistrationFromJson(value, call.hasTenants),
    );
    refuseMarkedNames(call, definition.service);
    const registration = leaseRegistrationIn(call.tenantWith(tenant), definition);
    const isAwaited = (): Promise<boolean> => call.isAwaited();
    return answered(async () => leasedInstanceJson(await this.leases.register(registration, call.caller, isAwaited)));
  }

  @Serves('PUT /v1/lease/renew/{id}')
  async renew(call: Call): Promise<Reply> {
    const key = keyOf(call);
    return answered(async () => leasedInstanceJson(await this.leases.renew(key, call.caller)));
  }

  @Serves('PUT /v1/lease/release/{id}')
  async release(call: Call): Promise<Reply> {
    const key = keyOf(call);
    const drainMs = drainMsOf(call);
    return answered(async () => {
      await this.leases.release(key, drainMs, call.caller);
      return true;
    });
  }

  @Serves('GET /v1/lease/list')
  list(call: Call): Answering | Promise<Answering> {
    const name = call.query.get('service');
    const service = name && call.qualify(name);
    const node = call.qualifyNode(LEASED_NODE);
    const topics: readonly Topic[] = service === '' ? [{ kind: 'node', node }] : [{ kind: 'service', service }];
    return this.reads.serve(call, {
      topics,
      access: FILTERED,
      family: 'discovery',
      evaluate: (tables) =>
        leasesOf(service === '' ? allOf(tables, node) : ofService(tables, service), call.hasTenants),
    });
  }
}

function leasesOf({ index, watch, value }: Indexed<readonly ServiceInstance[]>, hasTenants: boolean): Evaluated {
  const leased = value.filter(({ lease }) => lease !== undefined);
  return { index, watch, content: { kind: 'json', value: leased.map((row) => leaseRowJson(row, hasTenants)) } };
}

function allOf(tables: ReadTables, node: StoredName): Indexed<readonly ServiceInstance[]> {
  const { value, ...rest } = nodeServices(tables, node);
  return { ...rest, value: value?.services ?? [] };
}

function ofService(tables: ReadTables, name: StoredName): Indexed<readonly ServiceInstance[]> {
  const { value, ...rest } = serviceInstances(tables, name);
  return { ...rest, value: value.map(({ service }) => service) };
}

function keyOf(call: Call): LeaseKey {
  const instance = call.qualify(call.requiredTail('Missing service ID'));
  const lease = call.query.get('lease');
  if (lease === '') throw badRequest('Missing lease: give the one that the registration has returned');
  return { instance, lease };
}

function drainMsOf({ query }: Call): number {
  const text = query.get('drain');
  const ns = text === '' ? 0 : parseGoDuration(text);
  if (ns === undefined) throw badRequest(`Invalid drain ${JSON.stringify(text)}: it must be a duration such as 10s`);
  return ns / 1e6;
}

const STATUS: Readonly<Record<ApiError['code'], number>> = {
  INVALID_ARGUMENT: 400,
  UNAUTHENTICATED: 403,
  PERMISSION_DENIED: 403,
  NOT_FOUND: 404,
  FAILED_PRECONDITION: 409,
  RESOURCE_EXHAUSTED: 503,
  UNAVAILABLE: 500,
  UNKNOWN: 500,
};

/** The fields of `lease.v1` that have other names here. */
const NAMES: Readonly<Record<string, string>> = { service: 'Name', ttl_ms: 'TTL', id: 'ID', drain_ms: 'drain' };

async function answered(ask: () => Promise<unknown>): Promise<Reply> {
  try {
    return json(await ask());
  } catch (thrown) {
    throw thrown instanceof ApiError ? httpErrorFor(thrown) : thrown;
  }
}

function httpErrorFor(error: ApiError): HttpError {
  const { detail, message } = error;
  if (detail.code !== 'INVALID_ARGUMENT') return new HttpError(STATUS[detail.code], message, { cause: error });
  const rule = message.slice(detail.field.length);
  return badRequest(`Invalid ${NAMES[detail.field] ?? titled(detail.field)}${rule}`);
}

const titled = (field: string): string => field.charAt(0).toUpperCase() + field.slice(1);
