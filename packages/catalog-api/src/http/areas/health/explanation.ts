import { isIPv4 } from 'node:net';
import { Inject, Injectable } from '@nestjs/common';
import { missingFor, VisibleTables, type AccessControl, type Grant } from '@tribune/acl';
import type { AnswerName } from '@tribune/http-api';
import { entriesIn, isNearestFirstFor } from '@tribune/config-entry';
import {
  dnsTenantLabels,
  localityOf,
  localityText,
  udpAnswersMax,
  type CheckServiceNode,
  type Locality,
} from '@tribune/model';
import type { HealthFilter, ReadTables } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import type { SingleResult } from '../../answers/single-reads';
import { sortNear, nearestFirst } from '../../../core/catalog/near';
import type { RowSelection } from '../catalog/row-selection';
import type { CatalogApiOptions, DnsRules } from '../../../wiring/options';
import type { QueryRun } from '../../../core/queries/query-run';
import { ACCESS, DNS_RULES, OPTIONS } from '../../../wiring/tokens';
import { dnsSteps, grpcSteps, httpSteps, type AnswerSteps, type AskedInstances } from './answer-steps';
import { addressOf, ExplainedInstance } from './explained-instance';
import { HealthService } from './health.service';
import { orderReasons, type NearCallers } from './order-reasons';
import { removedInstances } from './removed-instances';

/**
 * Tells for each instance of a service in which answers it is, and why not in the others. The steps towards each answer are made by
 * the functions that make the answer; an instance is missing because of the first step that leaves it out.
 */
@Injectable()
export class Explanation {
  constructor(
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    private readonly health: HealthService,
    @Inject(ACCESS) private readonly access: AccessControl,
    /** Of the DNS server of this agent; undefined: there is none. */
    @Inject(DNS_RULES) private readonly dns: () => DnsRules | undefined,
  ) {}

  async of(
    all: ReadTables,
    { authorizer }: Grant,
    asked: { readonly service: StoredName; readonly chosen: HealthFilter; readonly selection: RowSelection },
    run: QueryRun,
  ): Promise<SingleResult> {
    const visible = new VisibleTables(all, authorizer);
    const own = { ...asked, tables: authorizer.isUnlimited ? all : visible };
    const instances = await this.instances(own, run);
    const dns = this.dns();
    const { service, chosen } = asked;
    // A name has room for one tag.
    const tag = chosen.tags?.length === 1 ? chosen.tags[0]! : '';
    const answers: Readonly<Record<AnswerName, AnswerSteps>> = {
      HTTP: httpSteps(this.health, own, run),
      HTTPPassing: httpSteps(this.health, { ...own, chosen: { ...chosen, passingOnly: true } }, run),
      GRPC: grpcSteps(own),
      DNS: dnsSteps(all, { service, tag }, dns, this.access),
    };
    for (const name in answers) await exclude(instances, name as AnswerName, answers[name as AnswerName], run);
    const {
      nodeName,
      dnsDomains: [domain = 'consul'],
    } = this.options;
    const name = [
      ...(tag === '' ? [] : [tag]),
      localName(service),
      'service',
      ...dnsTenantLabels(service),
      domain,
    ].join('.');
    const near = this.nearCallers(all, service, asked.selection.locality);
    const orderReason =
      near &&
      orderReasons(
        instances.map(({ instance }) => instance),
        near,
      );
    const missing = missingFor.instances(authorizer, service);
    return {
      isFiltered: visible.hasHidden,
      members: {
        Service: localName(service),
        DNS: dns ? { Agent: nodeName, Name: name, Limits: limitsOf(instances, dns) } : null,
        Instances: [
          ...(await mapped(instances, (one) => one.json(orderReason?.(one.instance)), run)),
          ...removedInstances(own.tables, authorizer, service),
        ],
        MissingPermission: missing ?? '',
      },
    };
  }

  /** Those at the place that the request names; otherwise those at this agent who get the nearest instances first. */
  private nearCallers(tables: ReadTables, service: StoredName, asked: Locality | null): NearCallers | undefined {
    const dns = this.dns();
    const onlyPassing = dns?.onlyPassing ?? false;
    if (asked) return { locality: asked, where: `for ${localityText(asked)}`, onlyPassing };
    const { locality } = this.options;
    const users = [
      ...(dns?.locality ? ['DNS'] : []),
      ...(isNearestFirstFor(service, entriesIn(tables.entries)) ? ['the mesh'] : []),
    ];
    return locality && users.length > 0 ? { locality, where: `in ${users.join(' and ')}`, onlyPassing } : undefined;
  }

  /** All that the token may read, in the order of the answer. */
  private async instances(
    { tables, service, selection }: AskedInstances,
    run: QueryRun,
  ): Promise<readonly ExplainedInstance[]> {
    const { value } = this.health.found(tables, service, {}, selection);
    const sorted = await sortNear(run, tables, selection.near, value, ({ node }) => node.node);
    const ordered = nearestFirst(sorted, selection.locality, localityOf);
    return mapped(ordered, (instance) => new ExplainedInstance(instance), run);
  }
}

/** In time slices: a service can have thousands of instances. */
async function mapped<T, R>(rows: readonly T[], make: (row: T) => R, run: QueryRun): Promise<readonly R[]> {
  const made: R[] = [];
  await run.each(rows, (row) => void made.push(make(row)));
  return made;
}

async function exclude(
  instances: readonly ExplainedInstance[],
  answer: AnswerName,
  steps: AnswerSteps,
  run: QueryRun,
): Promise<void> {
  // Each step finds all instances anew, which takes a slice of its own.
  await run.slice();
  for await (const { left, why } of steps) {
    await run.slice();
    const ids = new Set<string>();
    await run.each(left, (instance) => void ids.add(idOf(instance)));
    await run.each(instances, (one) => {
      if (one.isIn(answer) && !ids.has(idOf(one.instance))) one.exclude(answer, why(one.instance));
    });
    await run.slice();
  }
}

const idOf = ({ service: { node, id } }: CheckServiceNode): string => `${node}\0${id}`;

/** Why a single answer of DNS can have fewer addresses than there are. */
function limitsOf(
  instances: readonly ExplainedInstance[],
  { aRecordLimit, udpAnswerLimit, locality }: DnsRules,
): string[] {
  const given = instances.filter((one) => one.isIn('DNS')).map(({ instance }) => addressOf(instance, 'IPv4'));
  const count = new Set(given.filter(isIPv4)).size;
  const udpMax = udpAnswersMax(udpAnswerLimit);
  const chosen = locality ? 'the nearest first' : 'chosen at random';
  const texts: string[] = [];
  if (aRecordLimit > 0 && count > aRecordLimit)
    texts.push(`An answer has ${aRecordLimit} of ${count} addresses, ${chosen} (a_record_limit)`);
  if (count > udpMax)
    texts.push(
      `Over UDP an answer has at most ${udpMax} of ${count} addresses, ${chosen} (udp_answer_limit), or with EDNS as many as the client has room for`,
    );
  return texts;
}
