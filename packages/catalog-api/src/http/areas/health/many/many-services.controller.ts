import { Controller, Inject } from '@nestjs/common';
import { quoteGo, serviceHealthRecord } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import { badRequest } from '@tribune/platform/http-error';
import { frozenTables, type View } from '@tribune/state-store';
import { localName } from '@tribune/tenancy';
import type { Content } from '../../../answers/content';
import { serveDiscovery } from '../../../answers/discovery';
import type { Evaluate } from '../../../answers/read-access';
import { Reads } from '../../../answers/reads';
import type { Call } from '../../../call';
import { RowFilter } from '../../../../core/queries/filter/row-filter';
import type { QueryRun } from '../../../../core/queries/query-run';
import type { Answering } from '../../../reply';
import { Serves } from '../../../route';
import { VIEW } from '../../../../wiring/tokens';
import { ServiceChanges } from '../../../../core/watch/service-changes';
import { onNodesWith, passingOnly, tagsOf } from '../../catalog/query-parameters';
import { nodeMetaOf } from '../../../node-meta';
import { healthMetrics } from './prometheus-metrics';
import { targetRows } from './prometheus-targets';
import { selectInstances, versionOf, type Selection } from './selection';
import { serviceList } from './service-list';

const NAMES_MAX = 1_000;
const SERVICES_IN_METRICS = 5_000;
const SERVICES_IN_METRICS_MAX = 20_000;
const SELECTING_PARAMETERS = ['service', 'passing', 'tag', 'node-meta', 'filter'];

/** The health of many services in one response, in three forms. */
@Controller()
export class ManyServicesController {
  private readonly changes: ServiceChanges;

  constructor(
    private readonly reads: Reads,
    @Inject(VIEW) view: View,
  ) {
    this.changes = new ServiceChanges(view);
  }

  @Serves('GET /v1/health/services')
  services(call: Call): Answering | Promise<Answering> {
    const selection = selectionOf(call);
    const parameters = JSON.stringify(SELECTING_PARAMETERS.map((name) => call.query.all(name)));
    return this.serve(call, selection, listing(selection, call.query.get('since'), parameters, this.changes));
  }

  @Serves('GET /v1/health/prometheus/targets')
  targets(call: Call): Answering | Promise<Answering> {
    const selection = selectionOf(call);
    const encode = targetRows.encoder(selection.hasTenants);
    return this.serve(
      call,
      selection,
      ofInstances(selection, (rows) => ({ kind: 'list', rows, encode })),
    );
  }

  @Serves('GET /v1/health/prometheus/metrics')
  metrics(call: Call): Answering | Promise<Answering> {
    const selection = selectionOf(call);
    const max = servicesMaxOf(call);
    const evaluate = ofInstances(selection, (rows, run) => healthMetrics(rows, max, selection.hasTenants, run));
    return this.serve(call, selection, evaluate);
  }

  private serve(call: Call, { instances }: Selection, evaluate: Evaluate): Answering | Promise<Answering> {
    return serveDiscovery(this.reads, call, onNodesWith(instances.nodeMeta, evaluate));
  }
}

const listing =
  (selection: Selection, since: string, parameters: string, changes: ServiceChanges): Evaluate =>
  (tables, grant) =>
    serviceList(tables, grant, selection, { since, parameters }, changes);

type ToContent = (rows: readonly CheckServiceNode[], run: QueryRun) => Content | Promise<Content>;

const ofInstances =
  (selection: Selection, toContent: ToContent): Evaluate =>
  (tables) => {
    const make = async (run: QueryRun) => toContent(await selectInstances(frozenTables(tables), selection, run), run);
    return { ...versionOf(tables, selection), content: { kind: 'deferred', make } };
  };

function selectionOf(call: Call): Selection {
  const { query, tenant, hasTenants } = call;
  const given = query.all('service');
  if (given.includes('')) throw badRequest('Missing service name');
  if (given.length > NAMES_MAX) throw badRequest(`More than ${NAMES_MAX} services are named: use a tag or a filter`);
  return {
    ...{ tenant, hasTenants },
    names: new Set(given.map((name) => localName(call.qualify(name)).toLowerCase())),
    instances: { tags: tagsOf(call), nodeMeta: nodeMetaOf(call), passingOnly: passingOnly(call) },
    filter: RowFilter.of(query.get('filter'), serviceHealthRecord, hasTenants),
  };
}

function servicesMaxOf({ query }: Call): number {
  const text = query.get('limit') || String(SERVICES_IN_METRICS);
  if (/^[1-9]\d*$/.test(text) && Number(text) <= SERVICES_IN_METRICS_MAX) return Number(text);
  throw badRequest(`Invalid limit ${quoteGo(text)}: it must be a number from 1 to ${SERVICES_IN_METRICS_MAX}`);
}
