import { Injectable } from '@nestjs/common';
import { instanceRecord, sortedMap } from '@tribune/http-api';
import { localityOf, type Node } from '@tribune/model';
import { chain, hasHiddenRows } from '@tribune/pipeline';
import { Fence, Writes, type Requester } from '@tribune/replica';
import {
  listInstances,
  listNodes,
  listServices,
  nodeServices,
  serviceInstances,
  tagsByService,
  type InstanceFilter,
  type Meta,
  type NodeServices,
  type ReadTables,
  type RegisterCommand,
  type ServiceNode,
} from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import type { Content, Evaluated } from '../../answers/content';
import { mergeCentralConfig, mergeOnNode } from '../config-entry/central-config';
import type { RowFilter } from '../../../core/queries/filter/row-filter';
import { nodeRows, nodeServiceListJson, nodeServicesJson, serviceNodeRows } from './catalog.json';
import type { QueryRun } from '../../../core/queries/query-run';
import { watchNear } from '../../../core/catalog/near';
import { selectRows, type RowForm, type RowSelection } from './row-selection';
import { meantCheckId } from '../../../core/catalog/registration';

/** Catalog of nodes and services: queries over the tables, and writes as commands. */
@Injectable()
export class CatalogService {
  constructor(
    private readonly writes: Writes,
    private readonly fence: Fence,
  ) {}

  nodes(tables: ReadTables, nodeMeta: Meta | undefined, selection: RowSelection): Evaluated {
    const { index, watch, value } = listNodes(tables, { nodeMeta });
    return { index, watch: watchNear(selection.near, watch), content: selectRows(tables, value, selection, NODE_FORM) };
  }

  /** Names with their tags; tags as a sorted list. */
  services(tables: ReadTables, nodeMeta: Meta | undefined, { filter, hasTenants }: RowSelection): Evaluated {
    if (filter) return filteredServices(tables, nodeMeta, filter, hasTenants);
    const { index, watch, value } = listServices(tables, { nodeMeta });
    return { index, watch, content: serviceNames(value, hasTenants) };
  }

  instances(tables: ReadTables, service: StoredName, chosen: InstanceFilter, selection: RowSelection): Evaluated {
    const found = serviceInstances(tables, service, chosen);
    const { index, watch, value } = selection.isMerged ? mergeCentralConfig(tables, found) : found;
    return {
      index,
      watch: watchNear(selection.near, watch),
      content: selectRows(tables, value, selection, INSTANCE_FORM),
    };
  }

  node(tables: ReadTables, name: StoredName, selection: RowSelection): Evaluated {
    const { index, watch, value } = nodeServices(tables, name);
    return {
      index,
      watch,
      content: value ? onNode(value, selection, nodeServicesJson) : { kind: 'json', value: null },
    };
  }

  nodeServices(tables: ReadTables, name: StoredName, selection: RowSelection): Evaluated {
    const found = nodeServices(tables, name);
    const { index, watch, value } = selection.isMerged ? mergeOnNode(tables, found) : found;
    const nothing = { kind: 'json', value: { Node: null, Services: null } } as const;
    const toJson = (one: NodeServices, hasTenants: boolean): unknown =>
      nodeServiceListJson(one, hasTenants, hasHiddenRows(tables));
    return { index, watch, content: value ? onNode(value, selection, toJson) : nothing };
  }

  async register(command: RegisterCommand, by: Requester): Promise<boolean> {
    return this.writes.ask(command, by);
  }

  async deregister(
    node: StoredName,
    serviceId: StoredName,
    checkId: StoredName,
    heals: boolean,
    by: Requester,
  ): Promise<boolean> {
    const command = {
      type: 'deregister',
      node,
      serviceId: serviceId || undefined,
      checkId: (await meantCheckId(this.fence, node, checkId)) || undefined,
      lasts: true,
      heals,
    } as const;
    return this.writes.ask(command, by);
  }
}

const NODE_FORM: RowForm<Node> = { json: nodeRows, nodeOf: ({ node }) => node };
const INSTANCE_FORM: RowForm<ServiceNode> = {
  json: serviceNodeRows,
  nodeOf: ({ node }) => node.node,
  placeOf: localityOf,
};

const serviceNames = (tags: ReadonlyMap<string, readonly string[]>, hasTenants: boolean): Content => ({
  kind: 'json',
  value: sortedMap(Object.fromEntries(hasTenants ? [...tags].map(([name, own]) => [localName(name), own]) : tags)),
});

/** The filter looks at instances: a service is listed when the filter matches one of them, with the tags of the matching ones. */
function filteredServices(
  tables: ReadTables,
  nodeMeta: Meta | undefined,
  filter: RowFilter,
  hasTenants: boolean,
): Evaluated {
  const { index, watch, value } = listInstances(tables, { nodeMeta });
  const contentOf = (matching: readonly ServiceNode[]): Content =>
    serviceNames(tagsByService(matching.map(({ service }) => service)), hasTenants);
  const make = (run: QueryRun) => chain(filter.select(value, serviceNodeRows.toJson, run), contentOf);
  return { index, watch, content: { kind: 'deferred', make } };
}

/** A node with those of its services that match the filter. */
function onNode(
  { node, services }: NodeServices,
  { filter, hasTenants }: RowSelection,
  toJson: (found: NodeServices, hasTenants: boolean) => unknown,
): Content {
  const contentOf = (matching: NodeServices['services']): Content => ({
    kind: 'json',
    value: toJson({ node, services: matching }, hasTenants),
  });
  if (!filter) return contentOf(services);
  return {
    kind: 'deferred',
    make: (run) => chain(filter.select(services, instanceRecord.print, run), contentOf),
  };
}
