import { Controller } from '@nestjs/common';
import { canReadRow, may, toRead, type Grant } from '@tribune/acl';
import { HttpError } from '@tribune/platform/http-error';
import { FEDERATION_STATE, instanceWithoutCredentials, type FederationState } from '@tribune/model';
import { entries, type EntryRow, type ReadTables } from '@tribune/state-store';
import type { Evaluated } from '../../answers/content';
import { FILTERED, needs } from '../../answers/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import { healthJson } from '../health/health.json';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';

const TOPICS = [{ kind: 'entries', of: FEDERATION_STATE }] as const;
const READS_OPERATOR = needs(toRead.operator());

/** Where the mesh gateways of all datacenters are. */
@Controller()
export class FederationController {
  constructor(private readonly reads: Reads) {}

  @Serves('GET /v1/internal/federation-states')
  list(call: Call): Answering | Promise<Answering> {
    return this.serve(call, (rows) => rows.map((row) => stateJson(row, call.hasTenants)));
  }

  @Serves('GET /v1/internal/federation-states/mesh-gateways')
  gateways(call: Call): Answering | Promise<Answering> {
    return this.reads.serve(call, {
      topics: TOPICS,
      access: FILTERED,
      family: 'session',
      evaluate: (tables, grant) => readableGateways(tables, grant, call.hasTenants),
    });
  }

  @Serves('GET /v1/internal/federation-state/{datacenter}')
  one(call: Call): Answering | Promise<Answering> {
    const name = call.requiredTail('Missing datacenter name');
    return this.serve(call, (rows) => {
      const row = rows.find((one) => one.name === name);
      if (!row) throw new HttpError(404, '');
      return { State: stateJson(row, call.hasTenants) };
    });
  }

  private serve(call: Call, valueOf: (rows: readonly EntryRow[]) => object): Answering | Promise<Answering> {
    const evaluate: ReadSpec['evaluate'] = (tables) => {
      const { index, watch, value } = entries(tables, FEDERATION_STATE);
      return { index, watch, content: { kind: 'json', value: valueOf(value) } };
    };
    return this.reads.serve(call, { topics: TOPICS, access: READS_OPERATOR, family: 'session', evaluate });
  }
}

/** Consul's agents ask with the token of their mesh gateway, which may read services and nodes but is no operator. */
function readableGateways(tables: ReadTables, { authorizer }: Grant, hasTenants: boolean): Evaluated {
  const { index, watch, value: rows } = entries(tables, FEDERATION_STATE);
  const isOperator = may(authorizer, toRead.operator());
  let hasHidden = false;
  const datacenters = rows.flatMap((row) => {
    const { gateways } = stateOf(row);
    const visible = gateways.filter(({ service }) => isOperator || canReadRow(authorizer, 'services', service));
    hasHidden ||= visible.length < gateways.length;
    return isOperator || visible.length > 0
      ? [[row.name, visible.map((one) => healthJson(one, hasTenants))] as const]
      : [];
  });
  return {
    index,
    watch,
    isFiltered: () => hasHidden,
    content: { kind: 'json', value: Object.fromEntries(datacenters) },
  };
}

/** The state can come from Consul, whose checks have their credentials. */
function stateOf({ value }: EntryRow): FederationState {
  const state = JSON.parse(value) as FederationState;
  return { ...state, gateways: state.gateways.map(instanceWithoutCredentials) };
}

function stateJson(row: EntryRow, hasTenants: boolean): object {
  const { datacenter, gateways, updatedAt } = stateOf(row);
  return {
    Datacenter: datacenter,
    ...(gateways.length > 0 && { MeshGateways: gateways.map((one) => healthJson(one, hasTenants)) }),
    UpdatedAt: updatedAt,
    PrimaryModifyIndex: row.modifyIndex,
    CreateIndex: row.createIndex,
    ModifyIndex: row.modifyIndex,
  };
}
