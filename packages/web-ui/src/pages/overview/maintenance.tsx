import type { ComponentChildren } from 'preact';
import { useAnswer } from '../../live/answers';
import { useWaitingCount } from '../../live/approvals';
import type { NodeRow } from '../../live/rows';
import { count } from '../../parts/number';
import { NumberList } from '../../parts/number-list';
import { Section } from '../../parts/section';
import { spanText } from '../../parts/time';
import { settings } from '../../settings';
import { href } from '../../shell/router';
import { useLastSnapshot } from '../raft/last-snapshot';
import { certificateExpiries } from './certificates';
import { olderAgents } from './versions';

const EVERY_MS = 300_000;

/** What somebody has to do one day. Nothing, if there is nothing. */
export function Maintenance({ nodes }: { readonly nodes: readonly NodeRow[] }) {
  const { data } = useAnswer('GET /v1/connect/ca/roots', settings.connect ? {} : undefined, {
    everyMs: EVERY_MS,
  }).value;
  const root = data?.Roots?.find(({ Active }) => Active);
  const { older, known } = olderAgents(nodes);
  const rows: (readonly [string, ComponentChildren, string])[] = [];
  const waiting = useWaitingCount();
  if (waiting > 0) rows.push(['Waiting for approval', count(waiting), href('approvals')]);
  const snapshot = useLastSnapshot();
  if (snapshot) rows.push(['Last snapshot', snapshot, href('raft')]);
  if (root)
    rows.push(['Root certificate expires', `in ${spanText(Date.parse(root.NotAfter) - Date.now())}`, href('services')]);
  const metrics = useAnswer('GET /v1/agent/metrics', {}, { everyMs: EVERY_MS }).value.data;
  for (const [title, expiryMs] of certificateExpiries(metrics?.Gauges ?? [])) {
    const leftMs = expiryMs - Date.now();
    if (leftMs > 0) rows.push([`${title} expires`, `in ${spanText(leftMs)}`, href('nodes')]);
    else rows.push([`${title} expired`, `${spanText(-leftMs)} ago`, href('nodes')]);
  }
  if (older > 0) rows.push(['Agents with an older Consul API', `${count(older)} of ${count(known)}`, href('nodes')]);
  if (rows.length === 0) return null;
  return (
    <Section title="Maintenance">
      <NumberList rows={rows} />
    </Section>
  );
}
