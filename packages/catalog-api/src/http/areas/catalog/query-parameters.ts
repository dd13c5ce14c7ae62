import { VisibleTables } from '@tribune/acl';
import { ENTRY_TOPICS } from '@tribune/config-entry/stored-entries';
import type { PrintedType } from '@tribune/http-api';
import { parseLocality, type Locality } from '@tribune/model';
import { badRequest } from '@tribune/platform/http-error';
import type { Topic } from '@tribune/protocol';
import type { Meta } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Evaluate } from '../../answers/read-access';
import type { Call } from '../../call';
import type { CatalogApiOptions } from '../../../wiring/options';
import { CATALOG, instanceTopics } from '../../../core/catalog/topics';
import type { RowSelection } from './row-selection';

/** The filter is compiled on first use, so that errors in other parameters are reported first, as Consul does. */
export function rowSelectionOf(
  call: Call,
  type: PrintedType<never>,
  agent: Pick<CatalogApiOptions, 'nodeName' | 'locality'>,
): () => RowSelection {
  const { hasTenants } = call;
  const text = call.query.get('filter');
  const from = call.query.get('near');
  const near = from ? call.qualifyNode(from === '_agent' ? agent.nodeName : from) : NO_NAME;
  const locality = localityIn(call, agent);
  let selection: RowSelection | undefined;
  const isMerged = isMergeAsked(call);
  return () => (selection ??= { filter: RowFilter.of(text, type, hasTenants), near, locality, isMerged, hasTenants });
}

function localityIn({ query }: Call, agent: Pick<CatalogApiOptions, 'locality'>): Locality | null {
  const text = query.size > 0 ? query.get('locality') : '';
  return text === '_agent' ? (agent.locality ?? null) : parseLocality(text);
}

/** As in Consul, its presence counts, whatever the value. */
const isMergeAsked = ({ query }: Call): boolean => query.size > 0 && query.has('merge-central-config');

/** Topics that a read of one service needs. Sorting by distance also needs all coordinates. */
export function topicsOfService(call: Call, service: StoredName, connect = false): readonly Topic[] {
  const topics = instanceTopics(service, { connect, isSorted: call.query.get('near') !== '' });
  return isMergeAsked(call) ? [...topics, ...ENTRY_TOPICS] : topics;
}

/** Topics that a read of the services of a node needs. */
export const topicsOfNode = (call: Call): readonly Topic[] =>
  isMergeAsked(call) ? [...CATALOG, ...ENTRY_TOPICS] : CATALOG;

/** `tag`, repeatable: an instance must have all of them. */
export function tagsOf(call: Call): readonly string[] | undefined {
  return call.query.has('tag') ? call.query.all('tag') : undefined;
}

/** Makes a query with `?node-meta` report only those hidden rows that it would otherwise have found. */
export function onNodesWith(nodeMeta: Meta | undefined, evaluate: Evaluate): Evaluate {
  if (!nodeMeta) return evaluate;
  return (tables, grant) => {
    if (tables instanceof VisibleTables) tables.narrowTo(nodeMeta);
    return evaluate(tables, grant);
  };
}

/** `?passing` without a value means true; otherwise the value is a Go boolean. */
export function passingOnly(call: Call): boolean {
  if (!call.query.has('passing')) return false;
  const value = call.query.get('passing');
  if (/^(|1|t|T|true|TRUE|True)$/.test(value)) return true;
  if (/^(0|f|F|false|FALSE|False)$/.test(value)) return false;
  throw badRequest('Invalid value for ?passing');
}
