import { Injectable } from '@nestjs/common';
import { ENTRY_WATCHES } from '@tribune/config-entry/stored-entries';
import { localityOf, type CheckServiceNode, type HealthCheck } from '@tribune/model';
import {
  checksInState,
  nodeChecks,
  serviceChecks,
  serviceHealth,
  type HealthFilter,
  type Indexed,
  type Meta,
  type ReadTables,
} from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Content, Evaluated } from '../../answers/content';
import { checkRows } from '../catalog/catalog.json';
import { watchNear } from '../../../core/catalog/near';
import { selectRows, type RowForm, type RowSelection } from '../catalog/row-selection';
import { mergeCentralConfig } from '../config-entry/central-config';
import { healthJson, healthRows } from './health.json';
import { ingressLinksIndex } from '../config-entry/gateways';
import { gatewaysTo } from '../../../core/catalog/gateways';
import { requireKnown, type ReadablePlace } from '../../../core/catalog/sameness';
import { namedByPeer } from '../../answers/imported-answers';
import type { QueryRun } from '../../../core/queries/query-run';

const INSTANCE_FORM: RowForm<CheckServiceNode> = {
  json: healthRows,
  nodeOf: ({ node }) => node.node,
  placeOf: localityOf,
};
const CHECK_FORM: RowForm<HealthCheck> = { json: checkRows, nodeOf: ({ node }) => node };

/** Of answers with instances that are not healthy, because too few of their service are. */
const PROTECTED: readonly string[] = ['X-Tribune-Protection', 'active'];

export const protectionHeaders = (instances: readonly CheckServiceNode[]): readonly string[] | undefined =>
  instances.some(({ service }) => service.isProtected) ? PROTECTED : undefined;

/** Health checks, and service instances with their node and checks. */
@Injectable()
export class HealthService {
  instances(tables: ReadTables, service: StoredName, chosen: HealthFilter, selection: RowSelection): Evaluated {
    const { index, watch, value } = this.found(tables, service, chosen, selection);
    return {
      index,
      watch: watchNear(selection.near, watch),
      content: selectRows(tables, value, selection, INSTANCE_FORM),
      headers: chosen.passingOnly ? protectionHeaders(value) : undefined,
    };
  }

  /** Finds the instances of the first member of a sameness group that has any after filtering. */
  ofGroup(
    { index, watch, value: places }: Indexed<readonly ReadablePlace[]>,
    chosen: HealthFilter,
    { filter, ...selection }: RowSelection,
  ): Evaluated {
    const unfiltered = { ...selection, filter: undefined };
    const found = places.map((place) => ({ ...place, ...this.found(place.tables, place.service, chosen, unfiltered) }));
    const make = async (run: QueryRun): Promise<Content> => {
      for (const { tables, peer, value } of found) {
        const rows = filter ? await filter.select(value, healthJson, run) : value;
        if (rows.length === 0) continue;
        const content = selectRows(tables, rows, unfiltered, INSTANCE_FORM);
        return peer === '' ? content : namedByPeer(content, peer);
      }
      requireKnown(places);
      return { kind: 'json', value: [] };
    };
    return {
      index: Math.max(index, ...found.map((one) => one.index)),
      watch: watchNear(selection.near, [...new Set([...watch, ...found.flatMap((one) => one.watch)])]),
      content: { kind: 'deferred', make },
    };
  }

  /** Before they are filtered and sorted. */
  found(
    tables: ReadTables,
    service: StoredName,
    chosen: HealthFilter,
    { isMerged }: RowSelection,
  ): Indexed<readonly CheckServiceNode[]> {
    const found = serviceHealth(tables, service, chosen);
    return isMerged ? mergeCentralConfig(tables, found) : found;
  }

  /** Instances of the gateways through which requests from outside the mesh reach a service. */
  ingress(tables: ReadTables, service: StoredName, chosen: HealthFilter, selection: RowSelection): Evaluated {
    const found = gatewaysTo(tables, service, 'ingress-gateway').map((gateway) =>
      serviceHealth(tables, gateway, chosen),
    );
    const rows = found.flatMap(({ value }) => value);
    return {
      index: Math.max(ingressLinksIndex(tables, service), ...found.map(({ index }) => index)),
      watch: watchNear(selection.near, [...ENTRY_WATCHES, 'services', 'checks', 'nodes']),
      content: selectRows(tables, rows, selection, INSTANCE_FORM),
      headers: chosen.passingOnly ? protectionHeaders(rows) : undefined,
    };
  }

  onNode(tables: ReadTables, node: StoredName, selection: RowSelection): Evaluated {
    return checks(tables, nodeChecks(tables, node), selection);
  }

  ofService(tables: ReadTables, service: StoredName, nodeMeta: Meta | undefined, selection: RowSelection): Evaluated {
    return checks(tables, serviceChecks(tables, service, { nodeMeta }), selection);
  }

  inState(tables: ReadTables, state: string, nodeMeta: Meta | undefined, selection: RowSelection): Evaluated {
    return checks(tables, checksInState(tables, state, { nodeMeta }), selection);
  }
}

function checks(tables: ReadTables, found: Indexed<readonly HealthCheck[]>, selection: RowSelection): Evaluated {
  return {
    index: found.index,
    watch: watchNear(selection.near, found.watch),
    content: selectRows(tables, found.value, selection, CHECK_FORM),
  };
}
