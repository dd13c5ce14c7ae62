import { AccessError, VisibleTables, type AccessControl } from '@tribune/acl';
import { healthy, withTag, type CheckServiceNode } from '@tribune/model';
import { serviceHealth, type HealthFilter, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { RowSelection } from '../catalog/row-selection';
import type { DnsRules } from '../../../wiring/options';
import { instancesOf } from '../../../core/catalog/instances';
import type { QueryRun } from '../../../core/queries/query-run';
import { healthJson } from './health.json';
import type { HealthService } from './health.service';
import { checkReasons, type Reason } from './reason';

/** A step towards an answer: which instances are left, and why those are missing that were there before. */
export interface AnswerStep {
  readonly left: readonly CheckServiceNode[];
  readonly why: (instance: CheckServiceNode) => readonly Reason[];
}

export type AnswerSteps = AsyncIterable<AnswerStep> | Iterable<AnswerStep>;

const because =
  (Kind: Reason['Kind'], Text: string): AnswerStep['why'] =>
  () => [{ Kind, Text }];

/** What a request asks for, and the rows that its token may read. */
export interface AskedInstances {
  readonly tables: ReadTables;
  readonly service: StoredName;
  readonly chosen: HealthFilter;
  readonly selection: RowSelection;
}

const withoutTag = ({ tags }: HealthFilter): AnswerStep['why'] =>
  because('tag', `It does not have the tag ${(tags ?? []).map((tag) => JSON.stringify(tag)).join(' and ')}`);

/** `/v1/health/service/`: adds one parameter of the request after the other. */
export async function* httpSteps(
  health: HealthService,
  asked: AskedInstances,
  run: QueryRun,
): AsyncGenerator<AnswerStep> {
  const { tables, service, chosen, selection } = asked;
  const { tags, nodeMeta, passingOnly } = chosen;
  const found = (filter: HealthFilter) => health.found(tables, service, filter, selection).value;
  if (tags) yield { left: found({ tags }), why: withoutTag(chosen) };
  if (nodeMeta)
    yield { left: found({ tags, nodeMeta }), why: because('node-meta', 'Its node does not have this metadata') };
  if (passingOnly) yield { left: found(chosen), why: checkReasons(true) };
  const { filter } = selection;
  if (filter)
    yield {
      left: await filter.select(found(chosen), healthJson, run),
      why: because('filter', 'The filter does not match it'),
    };
}

/** `catalog.v1`, with the tags of the request. */
export function* grpcSteps({ tables, service, chosen }: AskedInstances): Generator<AnswerStep> {
  const { tags, passingOnly } = chosen;
  if (tags) yield { left: instancesOf(tables, service, { tags }), why: withoutTag(chosen) };
  if (passingOnly) yield { left: instancesOf(tables, service, { tags, passingOnly }), why: checkReasons(true) };
}

/** `[<tag>.]<service>.service`, with the token that DNS uses. */
export async function* dnsSteps(
  all: ReadTables,
  { service, tag }: { readonly service: StoredName; readonly tag: string },
  dns: DnsRules | undefined,
  access: AccessControl,
): AsyncGenerator<AnswerStep> {
  if (!dns) return yield { left: [], why: because('off', 'The agent that answers this request has no DNS server') };
  const visible = await tablesFor(all, dns.token, access);
  const known = visible ? serviceHealth(visible, service).value : [];
  yield { left: known, why: because('token', 'The token that DNS uses may not read it') };
  const tagged = withTag(known, tag);
  yield { left: tagged, why: withoutTag({ tags: [tag] }) };
  yield { left: healthy(tagged, dns.onlyPassing), why: checkReasons(dns.onlyPassing) };
}

/** Undefined for an unknown token. */
async function tablesFor(all: ReadTables, token: string, access: AccessControl): Promise<ReadTables | undefined> {
  try {
    const { authorizer } = await access.resolve(token);
    return authorizer.isUnlimited ? all : new VisibleTables(all, authorizer);
  } catch (error) {
    if (error instanceof AccessError) return undefined;
    throw error;
  }
}
