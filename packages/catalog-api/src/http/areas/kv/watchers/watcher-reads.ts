import { Inject, Injectable } from '@nestjs/common';
import { enforce, may, tokenOf, tokenWithAccessor, toRead, visiblePerson, type Grant } from '@tribune/acl';
import { OtherServers } from '@tribune/pipeline/forwarding';
import { keyOf } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import { HttpError } from '@tribune/platform/http-error';
import type { MembershipApi } from '@tribune/protocol';
import { DEFAULT_NAME, inPartition, localName, type StoredName } from '@tribune/tenancy';
import type { Call } from '../../../call';
import { json, type Reply } from '../../../reply';
import { MEMBERSHIP } from '../../../../wiring/tokens';
import type { WatcherReport } from '../../../../core/watch/key-watchers';
import { Watches } from '../../../../core/watch/watches';
import { checkConflicts } from '../conflicts';
import { askClientAgents } from './client-agents';
import { clusterReport, type ClusterReport } from './cluster-report';
import { clusterReportJson, reportFromJson, reportJson } from './watchers.json';

/** Each question asks all agents: more at the same time are refused. */
const QUESTIONS_MAX = 16;
const PARAMETER = 'watchers';
/** Its value for what this server alone knows. */
const LOCAL = 'local';

export const asksForWatchers = (query: Query): boolean => query.size > 0 && query.has(PARAMETER);

/** `GET /v1/kv/<key>?watchers`: who waits for changes of a key, at all agents of the datacenter. */
@Injectable()
export class WatcherReads {
  private readonly asked = new Map<string, Promise<ClusterReport>>();

  constructor(
    private readonly watches: Watches,
    private readonly others: OtherServers,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
  ) {}

  /** Whoever may read a key may know how many watch it, and at which agents if he may read the nodes. */
  async answer(call: Call, key: StoredName): Promise<Reply> {
    checkConflicts(call.query, [PARAMETER, 'keys', 'recurse', 'raw', 'index', 'history', 'revision', 'at']);
    const grant = await call.caller.grant();
    enforce(grant, toRead.key(key));
    if (call.query.get(PARAMETER) === LOCAL) return json(reportJson(visible(this.here(key), grant)));
    return json(clusterReportJson(visible(await this.everywhere(call, key), grant)));
  }

  private here(key: StoredName): WatcherReport {
    return withLocalKeys(this.watches.keyWatchers.of(key));
  }

  /** The same questions at the same time share the answers. */
  private everywhere(call: Call, key: StoredName): Promise<ClusterReport> {
    const [path] = call.url.split('?');
    const { partition, namespace } = call.tenant;
    const target = `${path}?${PARAMETER}=${LOCAL}${call.hasTenants ? `&partition=${partition}&ns=${namespace}` : ''}`;
    const id = keyOf(call, 'token', key);
    const known = this.asked.get(id);
    if (known) return known;
    if (this.asked.size >= QUESTIONS_MAX)
      throw new HttpError(429, 'Too many questions about watchers on this server', { retryAfterS: 1 });
    const asked = this.ask(call, target, key).finally(() => this.asked.delete(id));
    this.asked.set(id, asked);
    return asked;
  }

  private async ask({ caller }: Call, path: string, key: StoredName): Promise<ClusterReport> {
    const { others, membership } = this;
    const [servers, agents] = await Promise.all([others.ask(path, caller), askClientAgents(membership, key)]);
    return clusterReport([
      this.here(key),
      ...servers.map(reportFromJson),
      ...agents.map((one) => one && withLocalKeys(this.described(one))),
    ]);
  }

  private described({ total, rows }: WatcherReport): WatcherReport {
    const { tables } = this.watches.view;
    const describe = (accessor: string | undefined): string => {
      const row = accessor === undefined ? undefined : tokenWithAccessor(tables, accessor);
      return row ? tokenOf(row).Description : '';
    };
    return { total, rows: rows.map(({ accessor, ...row }) => ({ ...row, description: describe(accessor) })) };
  }
}

const withLocalKeys = ({ total, rows }: WatcherReport): WatcherReport => ({
  total,
  rows: rows.map((row) => ({ ...row, watches: localName(row.watches) })),
});

const visible = <T extends WatcherReport>(report: T, { authorizer }: Grant): T => ({
  ...report,
  rows: report.rows
    .filter(({ node, partition = DEFAULT_NAME }) => may(authorizer, toRead.node(inPartition(partition, node))))
    .map((row) => visiblePerson(authorizer, row)),
});
