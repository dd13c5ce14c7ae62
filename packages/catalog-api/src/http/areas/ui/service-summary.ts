import { compareUtf8 } from '@tribune/http-api';
import {
  AI_ROLE_KEY,
  proxyDestination,
  type CheckServiceNode,
  type HealthCheck,
  type JsonObject,
} from '@tribune/model';
import { localName, tenantOf, type StoredName } from '@tribune/tenancy';
import { instanceHealthJson } from './instance-health';
import { tenantJson } from '../../tenant-json';

/** All instances of a service as one row of the web UI, with the checks of the proxies in front of them. */
export class ServiceSummary {
  kind = '';
  aiRole = '';
  datacenter = '';
  instances = 0;
  isNative = false;
  proxies = 0;
  transparentProxies = 0;
  readonly nodes = new Set<string>();
  readonly tags = new Set<string>();
  readonly externalSources = new Set<string>();
  /** Rows are immutable, so the same check of a node counts once. */
  readonly checks = new Set<HealthCheck>();
  /** Under which a gateway serves it. */
  readonly addresses = new Set<string>();
  readonly rows: CheckServiceNode[] = [];
  readonly proxyRows: CheckServiceNode[] = [];

  constructor(readonly name: StoredName) {}

  add(row: CheckServiceNode): void {
    const { node, service, checks } = row;
    this.rows.push(row);
    this.kind = service.kind;
    this.aiRole ||= service.meta?.[AI_ROLE_KEY] ?? '';
    this.datacenter = node.datacenter;
    this.instances++;
    this.isNative ||= service.connectNative;
    this.nodes.add(localName(node.node));
    for (const tag of service.tags ?? []) this.tags.add(tag);
    const source = service.meta?.['external-source'];
    if (source) this.externalSources.add(source);
    for (const check of checks) this.checks.add(check);
  }

  addProxy(row: CheckServiceNode): void {
    const { service, checks } = row;
    this.proxyRows.push(row);
    this.proxies++;
    if (isTransparent(service.proxy)) this.transparentProxies++;
    for (const check of checks) this.checks.add(check);
  }
}

export const isTransparent = (proxy: JsonObject | null): boolean => proxy?.Mode === 'transparent';

export class ServiceSummaries {
  private readonly byName = new Map<string, ServiceSummary>();

  get(name: string): ServiceSummary | undefined {
    return this.byName.get(name);
  }

  named(name: StoredName): ServiceSummary {
    let summary = this.byName.get(name);
    if (!summary) this.byName.set(name, (summary = new ServiceSummary(name)));
    return summary;
  }

  add(row: CheckServiceNode): void {
    const { kind, service } = row.service;
    this.named(service).add(row);
    if (kind === 'connect-proxy') this.named(proxyDestination(row.service)).addProxy(row);
  }

  get sorted(): readonly ServiceSummary[] {
    return [...this.byName.values()].sort((a, b) => compareUtf8(a.name, b.name));
  }
}

export function summaryJson(summary: ServiceSummary, hasTenants: boolean, linkedServices = 0): Record<string, unknown> {
  const count = (status: string): number => [...summary.checks].filter((check) => check.status === status).length;
  return {
    Kind: summary.kind || undefined,
    Name: localName(summary.name),
    ...tenantJson(tenantOf(summary.name), hasTenants),
    Datacenter: summary.datacenter,
    Tags: orNull([...summary.tags].sort(compareUtf8)),
    Nodes: orNull([...summary.nodes].sort(compareUtf8)),
    ExternalSources: orNull([...summary.externalSources]),
    InstanceCount: summary.instances,
    ChecksPassing: count('passing'),
    ChecksWarning: count('warning'),
    ChecksCritical: count('critical'),
    GatewayConfig: {
      AssociatedServiceCount: linkedServices || undefined,
      Addresses: orNull([...summary.addresses]) ?? undefined,
    },
    TransparentProxy: summary.proxies > 0 && summary.transparentProxies === summary.proxies,
    ConnectNative: summary.isNative,
  };
}

/** What Consul's summaries lack. */
export const additionsJson = ({ rows, proxyRows, aiRole }: ServiceSummary): object => ({
  ...instanceHealthJson(rows, proxyRows),
  AIRole: aiRole || undefined,
});

const orNull = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list);
