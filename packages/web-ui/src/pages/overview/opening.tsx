import type { Problem } from '../../api/problem';
import { NO_ANSWER, type Pulses } from '../../live/last-hour';
import type { NodeRow, ServiceRow } from '../../live/rows';
import { count, counted } from '../../parts/number';
import { minutesOfCalm } from '../../parts/pulse-bars';
import { spanText } from '../../parts/time';
import { href } from '../../shell/router';
import { seesAll } from '../../live/permissions';
import { isFirstRun, isOut, nodeState, serviceState } from '../../live/row-state';
import { useAutopilot } from '../../live/autopilot';
import { useComponents } from '../../live/components';
import styles from './overview.module.css';
import { PausedReplication } from './paused-replication';
import { sentence } from './sentence';
import { calmMs } from './trouble';
import { useTrouble } from './use-trouble';

/** Its steps are long. */
const WEEK_EVERY_MS = 60_000;

interface OpeningProps {
  readonly services: readonly ServiceRow[];
  readonly nodes: readonly NodeRow[];
  /** Of the services whose health has changed in the last hour. */
  readonly pulses: Pulses;
  /** Why the services of other namespaces are not known. */
  readonly problem: Problem | undefined;
}

/** The situation in a sentence, and the numbers behind it. */
export function Opening({ services, nodes, pulses, problem: unknownOthers }: OpeningProps) {
  const { data, problem } = useAutopilot();
  const missing = useComponents().filter(({ State }) => State === 'missing');
  const failed = nodes.filter((node) => nodeState(node) === 'critical');
  const critical = services.filter((row) => serviceState(row) === 'critical');
  const warning = services.filter((row) => serviceState(row) === 'warning');
  const hasLeader = problem?.code === 'no-leader' ? false : data && data.Leader !== '';
  const outOfService = services.filter((row) => serviceState(row) === 'maintenance').length;
  const healthy = services.length - critical.length - warning.length - outOfService;
  const isCalm = failed.length + critical.length + warning.length + missing.length === 0 && !isFirstRun(services);
  const namespaces = new Set(services.map(({ Namespace }) => Namespace)).size;
  return (
    <header class={styles.opening}>
      <h1>
        {sentence({
          ...{
            hasLeader,
            services: isFirstRun(services) ? 0 : services.length,
            seesAll: seesAll() !== false && !unknownOthers,
          },
          out: namesOf(critical.filter(isOut)),
          reduced: namesOf(critical.filter((row) => !isOut(row))),
          warning: namesOf(warning),
          inMaintenance: outOfService,
          servers: Object.keys(data?.Servers ?? {}).length,
          tolerance: data?.FailureTolerance ?? 0,
          missing,
          failedNodes: failed.map(({ Node }) => Node),
        })}
      </h1>
      <p>
        {services.length > 0 && (
          <>
            <a href={href(namespaces > 1 ? 'namespaces' : 'services')}>
              {count(healthy)} of {counted(services.length, 'service')}
              {namespaces > 1 && ` in ${namespaces} namespaces`}
            </a>{' '}
            {healthy === 1 || services.length === 1 ? 'is' : 'are'} healthy
            {outOfService > 0 && `, ${count(outOfService)} ${outOfService === 1 ? 'is' : 'are'} in maintenance`}
            {nodes.length > 0 ? ', and ' : '. '}
          </>
        )}
        {nodes.length > 0 && (
          <>
            <a href={href('nodes')}>
              {count(nodes.length - failed.length)} of {counted(nodes.length, 'node')}
            </a>{' '}
            {nodes.length - failed.length === 1 || nodes.length === 1 ? 'is' : 'are'} up.{' '}
          </>
        )}
        {hasLeader === false && 'Writes fail until a leader is elected.'}
        {hasLeader && data && toleranceText(data.FailureTolerance)}
        {isCalm && pulses !== NO_ANSWER && <Calm minutes={minutesOfCalm(pulses.values())} />}
        {data?.ForeignServers && (
          <>
            {' '}
            <a href={href('raft')}>
              Servers of another cluster have joined: {data.ForeignServers.map(({ Name }) => Name).join(', ')}.
            </a>
          </>
        )}
        {unknownOthers && ` Other namespaces could not be read: ${unknownOthers.message}`}
      </p>
      <PausedReplication />
    </header>
  );
}

const namesOf = (rows: readonly ServiceRow[]): readonly string[] => rows.map(({ Name }) => Name);

const toleranceText = (tolerance: number): string =>
  tolerance === 0 ? 'The servers have no failure tolerance.' : `Failure tolerance: ${counted(tolerance, 'server')}.`;

/** Since when all is well. `minutes`: if something was in trouble in the last hour. */
const Calm = ({ minutes }: { readonly minutes: number | undefined }) => (
  <> Nothing has failed {minutes === undefined ? <LongCalm /> : `for ${Math.max(1, minutes)} min`}.</>
);

function LongCalm() {
  const week = useTrouble('7d', WEEK_EVERY_MS);
  return <>{week ? `for ${spanText(calmMs(week, Date.now()))}` : 'in the last hour'}</>;
}
