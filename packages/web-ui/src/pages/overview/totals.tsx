import { useAnswer } from '../../live/answers';
import { isListed } from '../../live/row-state';
import type { NodeRow, ServiceRow } from '../../live/rows';
import { seesAll } from '../../live/permissions';
import { services } from '../../live/tables';
import { count } from '../../parts/number';
import { NumberList } from '../../parts/number-list';
import { Section } from '../../parts/section';
import { Filtered } from '../../parts/state-view';
import { settings } from '../../settings';
import { datacenter, href, tenant } from '../../shell/router';

const EVERY_MS = 15_000;

const instancesOf = (rows: readonly ServiceRow[]): number => rows.reduce((sum, row) => sum + row.InstanceCount, 0);

/** Counts what the pages of this namespace list. As for nodes and quotas, a sidecar proxy is an instance. */
export function Totals({ nodes }: { readonly nodes: readonly NodeRow[] }) {
  const sessions = useAnswer('GET /v1/session/list', {}, { everyMs: EVERY_MS }).value.data;
  const intentions = useAnswer('GET /v1/connect/intentions', settings.connect ? {} : undefined, { everyMs: EVERY_MS })
    .value.data;
  void services.version.value;
  const all = services.all();
  const counts: readonly (readonly [string, number | undefined, string])[] = [
    ['Services', all.filter(isListed).length, href('services')],
    ['Instances', instancesOf(all), href('services')],
    ['Sidecar proxies among them', instancesOf(all.filter((row) => !isListed(row))) || undefined, href('services')],
    ['Nodes', nodes.length, href('nodes')],
    ['Sessions', sessions?.length, href('sessions')],
    ['Intentions', intentions?.length, href('intentions')],
  ];
  const isPartial = seesAll() === false;
  // What a token may not see is not nothing.
  const rows = counts.flatMap(([name, value, to]) =>
    value === undefined || (value === 0 && isPartial) ? [] : [[name, count(value), to] as const],
  );
  if (rows.length === 0) return null;
  return (
    <Section title={`In ${settings.tenants ? `the namespace ${tenant.value.namespace}` : datacenter.value}`}>
      <NumberList rows={rows} />
      {isPartial && <Filtered />}
    </Section>
  );
}
