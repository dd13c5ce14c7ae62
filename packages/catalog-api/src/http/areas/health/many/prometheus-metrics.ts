import type { CheckServiceNode, HealthCheck } from '@tribune/model';
import { shownName, tenantOf, type StoredName } from '@tribune/tenancy';
import { encodeRows, type Content } from '../../../answers/content';
import type { QueryRun } from '../../../../core/queries/query-run';
import { statusOf } from './prometheus-targets';

const FAILING_CHECKS_MAX = 1_000;
const HEADERS = ['Content-Type', 'text/plain; version=0.0.4; charset=utf-8'];

type Counts = Record<ReturnType<typeof statusOf>, number>;
type Labels = Readonly<Record<string, string>>;

/** The health of these instances in Prometheus' text format, with at most `servicesMax` services. */
export async function healthMetrics(
  instances: readonly CheckServiceNode[],
  servicesMax: number,
  hasTenants: boolean,
  run: QueryRun,
): Promise<Content> {
  const services = new Map<StoredName, Counts>();
  const failing = new Set<HealthCheck>();
  await run.each(instances, (row) => {
    const counts = services.get(row.service.service) ?? { passing: 0, warning: 0, critical: 0, maintenance: 0 };
    services.set(row.service.service, counts);
    counts[statusOf(row)]++;
    for (const check of row.checks) if (check.status !== 'passing') failing.add(check);
  });
  const shown = worstOf([...services], servicesMax);
  const checks = [...failing].slice(0, FAILING_CHECKS_MAX);
  const parts = [
    () => heading('tribune_service_instances', 'Instances of a service by status.'),
    ...shown.map((service) => () => serviceLines(service, hasTenants)),
    () => heading('tribune_service_failing_check', 'A check of an instance, or of its node, that is not passing.'),
    ...checks.map((check) => () => checkLine(check, hasTenants)),
    () => heading('tribune_service_omitted', 'Services and failing checks that are left out because of a limit.'),
    () => line('tribune_service_omitted', { kind: 'services' }, services.size - shown.length),
    () => line('tribune_service_omitted', { kind: 'checks' }, failing.size - checks.length),
  ];
  const body = await encodeRows(parts, (part) => part(), ['', '', ''], run);
  return { kind: 'raw', bytes: typeof body === 'string' ? Buffer.from(body) : body, headers: HEADERS };
}

/** Healthy services are left out first, so that alerts keep working above the limit. */
function worstOf(services: readonly (readonly [StoredName, Counts])[], max: number): typeof services {
  if (services.length <= max) return services;
  const severityOf = ({ passing, warning, critical, maintenance }: Counts): number =>
    passing === 0 ? 2 : Number(warning + critical + maintenance > 0);
  return services.toSorted(([, a], [, b]) => severityOf(b) - severityOf(a)).slice(0, max);
}

function serviceLines([name, counts]: readonly [StoredName, Counts], hasTenants: boolean): string {
  const labels = serviceLabels(name, hasTenants);
  return Object.entries(counts)
    .map(([status, count]) => line('tribune_service_instances', { ...labels, status }, count))
    .join('');
}

/** A node's own check has an empty `service`. */
function checkLine({ node, checkId, serviceId, serviceName, status }: HealthCheck, hasTenants: boolean): string {
  const labels = serviceId === '' ? { service: '' } : serviceLabels(serviceName, hasTenants);
  const names = { node: shownName(node, hasTenants), check: shownName(checkId, hasTenants) };
  return line('tribune_service_failing_check', { ...labels, ...names, status }, 1);
}

const serviceLabels = (name: StoredName, hasTenants: boolean): Labels => ({
  service: shownName(name, hasTenants),
  ...(hasTenants && { namespace: tenantOf(name).namespace }),
});

const heading = (name: string, help: string): string => `# HELP ${name} ${help}\n# TYPE ${name} gauge\n`;

function line(name: string, labels: Labels, value: number): string {
  const escaped = (text: string): string => text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escaped(text)}"`);
  return `${name}{${pairs.join(',')}} ${value}\n`;
}
