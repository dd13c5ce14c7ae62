import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { serverOf, VERSION_TAG } from '@tribune/model';
import { OtherServers } from '@tribune/pipeline/forwarding';
import type { MetricReading, Metrics } from '@tribune/platform';
import type { MembershipApi } from '@tribune/protocol';
import type { Call } from '../../call';
import type { CatalogApiOptions } from '../../../wiring/options';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { MEMBERSHIP, METRICS, OPTIONS } from '../../../wiring/tokens';
import { timeJson } from '../journal/entry.json';

type Certificates = AnswerOf<HttpApi['GET /v1/operator/certificates']>;
type Report = AnswerOf<HttpApi['GET /v1/operator/status']>;
type Values = MetricReading['values'];

/** A missing report makes `tribune status` fail, so a server that is only busy gets more time than usual. */
const REPORT_MS = 6_000;

/** What `tribune status` needs beyond Raft. It comes from the metrics that the alerts use, which cover all processes of a node. */
@Controller()
export class ClusterStatusController {
  constructor(
    private readonly others: OtherServers,
    @Inject(METRICS) private readonly metrics: Metrics,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/operator/certificates')
  async certificates({ caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    return json(await this.ownCertificates());
  }

  @Serves('GET /v1/operator/status')
  async status({ query, caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    const [certificates, Replication] = await Promise.all([this.ownCertificates(), this.replication()]);
    const own = { ID: this.options.nodeId, ...certificates, Replication };
    if (query.has('local')) return json({ Servers: [own] } satisfies Report);
    const [asked, ofAgents, ofState] = await Promise.all([
      this.others.ask('/v1/operator/status?local', caller, REPORT_MS),
      this.ofAgents().catch(() => undefined),
      this.ofState(),
    ]);
    const others = (asked as readonly (Report | undefined)[]).flatMap((one) => one?.Servers ?? []);
    const Servers = [own, ...others].sort((a, b) => Number(a.ID > b.ID) - Number(a.ID < b.ID));
    return json({ Servers, ...ofAgents, ...ofState } satisfies Report);
  }

  private async ownCertificates(): Promise<Certificates> {
    const [expiries = [], problems = []] = await this.valuesOf([
      'tribune_launcher_certificate_source_expiry_timestamp_seconds',
      'tribune_launcher_certificate_problem',
    ]);
    return {
      Node: this.options.nodeName,
      Certificates: expiries.map(({ labels, value }) => ({
        Protocol: String(labels.protocol),
        Source: labels.source as Certificates['Certificates'][number]['Source'],
        Subject: String(labels.subject),
        ExpiresAt: timeJson(value * 1000),
      })),
      Problems: [...new Set(problems.map(({ labels }) => String(labels.problem)))],
    };
  }

  private async replication(): Promise<Report['Servers'][number]['Replication']> {
    const [lags = [], pauses = []] = await this.valuesOf([
      'tribune_replication_lag_seconds',
      'tribune_replication_paused',
    ]);
    return lags.map(({ labels: { source }, value }) => ({
      Source: String(source),
      Paused: pauses.some((one) => one.labels.source === source && one.value === 1),
      LagSeconds: Math.round(value),
    }));
  }

  private async ofAgents(): Promise<Pick<Report, 'Versions' | 'FailedClients'>> {
    const members = await this.membership.members('lan');
    const alive = members.filter(({ status }) => status === 'alive');
    const groups = Map.groupBy(alive.map(({ tags }) => tags[VERSION_TAG] ?? 'unknown').sort(), String);
    return {
      Versions: Object.fromEntries([...groups].map(([version, { length }]) => [version, length])),
      FailedClients: members.filter((member) => member.status === 'failed' && !serverOf(member)).length,
    };
  }

  /** The result is empty while the `raft-core` of this node is away. */
  private async ofState(): Promise<Omit<Report, 'Servers' | 'Versions' | 'FailedClients'>> {
    const [authority, saved, checks, missing] = await this.valuesOf([
      'tribune_raft_core_authority_expiry_timestamp_seconds',
      'tribune_raft_core_snapshot_saved_timestamp_seconds',
      'tribune_raft_core_snapshot_checks',
      'tribune_raft_core_missing_components',
    ]);
    if (!authority || !saved || !checks || !missing) return {};
    return {
      MeshAuthorityExpiresAt: timeOrNull(sum(authority)),
      LastSnapshotAt: timeOrNull(sum(saved)),
      FailingSnapshotChecks: sum(checks.filter(({ labels }) => labels.status === 'critical')),
      MissingComponents: sum(missing),
    };
  }

  private async valuesOf(names: readonly string[]): Promise<readonly (Values | undefined)[]> {
    const readings = await this.metrics.read(names);
    return names.map((name) => readings.find((reading) => reading.name === name)?.values);
  }
}

const sum = (values: Values): number => values.reduce((total, { value }) => total + value, 0);

const timeOrNull = (seconds: number): string | null => (seconds > 0 ? timeJson(Math.round(seconds * 1000)) : null);
