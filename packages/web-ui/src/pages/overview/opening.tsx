import { NO_ANSWER, type Pulses } from '../../live/last-hour';
import type { NodeRow, ServiceRow } from '../../live/rows';
import { count, counted } from '../../parts/number';
import { minutesOfCalm } from '../../parts/pulse-bars';
import { spanText } from '../../parts/time';
import { href } from '../../shell/router';
import { seesAll } from '../../live/permissions';
import { isFirstRun, isOut, nodeState, serviceState } from '../../live/row-state';
import { useAutopilot } from '../../live/autopilot';
import styles from './overview.module.css';
import { inWords, sentence } from './sentence';
import { calmMs } from './trouble';
import { useTrouble } from './use-trouble';

/** Its steps are long. */
const WEEK_EVERY_MS = 60_000;

interface OpeningProps {
  readonly services: readonly ServiceRow[];
  readonly nodes: readonly NodeRow[];
  /** Of the services whose health has changed in the last hour. */
  readonly pulses: Pulses;
}

/** The situation in a sentence, and the numbers behind it. */
export function Opening({ services, nodes, pulses }: OpeningProps) {
  const { data, problem } = useAutopilot();
  const failed = nodes.filter((node) => nodeState(node) === 'critical');
  const critical = services.filter((row) => serviceState(row) === 'critical');
  const warning = services.filter((row) => serviceState(row) === 'warning');
  const hasLeader = problem?.message.includes('No cluster leader') ? false : data && data.Leader !== '';
  const outOfService = services.filter((row) => serviceState(row) === 'maintenance').length;
  const healthy = services.length - critical.length - warning.length - outOfService;
  const isCalm = failed.length + critical.length + warning.length === 0 && !isFirstRun(services);
  return (
    <header class={styles.opening}>
      <h1>
        {sentence({
          ...{ hasLeader, services: isFirstRun(services) ? 0 : services.length, seesAll: seesAll() !== false },
          out: namesOf(critical.filter(isOut)),
          reduced: namesOf(critical.filter((row) => !isOut(row))),
          warning: namesOf(warning),
          servers: Object.keys(data?.Servers ?? {}).length,
          tolerance: data?.FailureTolerance ?? 0,
          failedNodes: failed.map(({ Node }) => Node),
        })}
      </h1>
      <p>
        {services.length > 0 && (
          <>
            <a href={href('services')}>
              {count(healthy)} of {counted(services.length, 'service')}
            </a>{' '}
            {healthy === 1 || services.length === 1 ? 'is' : 'are'} healthy
            {outOfService > 0 && ` (${count(outOfService)} in maintenance)`}
            {nodes.length > 0 ? ', ' : '. '}
          </>
        )}
        {nodes.length > 0 && (
          <>
            <a href={href('nodes')}>
              {count(nodes.length - failed.length)} of {counted(nodes.length, 'node')}
            </a>{' '}
            {nodes.length - failed.length === 1 ? 'answers' : 'answer'}.{' '}
          </>
        )}
        {hasLeader === false && 'Writes wait until a server leads.'}
        {hasLeader && data && `Writes work, ${quorum(data.FailureTolerance)}.`}
        {isCalm && pulses !== NO_ANSWER && <Calm minutes={minutesOfCalm(pulses.values())} />}
      </p>
    </header>
  );
}

const namesOf = (rows: readonly ServiceRow[]): readonly string[] => rows.map(({ Name }) => Name);

const quorum = (tolerance: number): string =>
  tolerance === 0 ? 'but no server may fail' : `and ${inWords(tolerance, 'server')} may fail`;

/** Since when all is well. `minutes`: if something was in trouble in the last hour. */
const Calm = ({ minutes }: { readonly minutes: number | undefined }) => (
  <> Nothing has failed {minutes === undefined ? <LongCalm /> : `for ${Math.max(1, minutes)} min`}.</>
);

function LongCalm() {
  const week = useTrouble('7d', WEEK_EVERY_MS);
  return <>{week ? `for ${spanText(calmMs(week, Date.now()))}` : 'in the last hour'}</>;
}
