import { shortNode } from '../../live/node-names';
import { chooseTime, timeRange } from '../../live/time-range';
import { count } from '../../parts/number';
import { Section } from '../../parts/section';
import { clockText, exactText } from '../../parts/time';
import { TimePicker } from '../../parts/time-range/time-picker';
import { href } from '../../shell/router';
import { cuesOf } from './cues';
import styles from './overview.module.css';
import type { Trouble } from './trouble';
import { useDrag } from './use-drag';
import { useTroubleIn } from './use-trouble';

const WIDTH = 900;
const HEIGHT = 95;
/** For the names of nodes. */
const HEADROOM = 18;
/** A single instance in trouble does not fill the chart. */
const TOP_MIN = 6;
/** This is the height of the chart in the style sheet. */
const DRAWN_PX = 88;
const DAY_MS = 86_400_000;
const USUAL = '3h';

/** How many instances of all namespaces were not passing, and when nodes have failed. A drag over the chart chooses a time for all pages. */
export function TroubleChart() {
  const trouble = useTroubleIn(timeRange.value, USUAL);
  const isPast = timeRange.value.until !== '';
  return (
    <Section title="Instances not passing" aside={<TimePicker usual={USUAL} />}>
      <figure class={`trend ${styles.trend}`}>
        {trouble ? <Chart trouble={trouble} isPast={isPast} /> : <div class={styles.unknown} />}
      </figure>
      {isPast && (
        <p class="note">
          <a href={href('events')}>Events in this period</a>
        </p>
      )}
    </Section>
  );
}

interface ChartProps {
  readonly trouble: Trouble;
  /** It does not end now. */
  readonly isPast: boolean;
}

function Chart({ trouble, isPast }: ChartProps) {
  const { Critical, Warning, Start, StepSeconds, CompleteSince } = trouble;
  const all = Critical.map((critical, at) => critical + Warning[at]!);
  const most = Math.max(...all);
  const [unit, bar] = [(HEIGHT - HEADROOM) / Math.max(TOP_MIN, most), WIDTH / Critical.length];
  const startMs = Date.parse(Start);
  const lengthMs = Critical.length * StepSeconds * 1_000;
  const isPartial = Date.parse(CompleteSince) - startMs > StepSeconds * 1_000;
  const drag = useDrag((from, to) =>
    chooseTime({ since: timeAt(startMs + from * lengthMs), until: timeAt(startMs + to * lengthMs) }),
  );
  const now = isPast ? '' : `, now ${all.at(-1)!}`;
  return (
    <>
      <svg
        {...drag.handlers}
        viewBox={`0 0 ${WIDTH} ${HEIGHT + 1}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={`Instances not passing since ${exactText(startMs)}: at most ${most}${now}`}
      >
        <path class="calm" d={`M0 ${HEIGHT - 0.5}H${WIDTH}`} />
        {most > 0 && <path class={styles.peak} d={`M0 ${HEIGHT - most * unit}H${WIDTH}`} />}
        {Critical.map((critical, at) => (
          <g key={at}>
            <title>{`${exactText(startMs + at * StepSeconds * 1_000)}: ${critical} critical, ${Warning[at]!} warning`}</title>
            <rect class={styles.whole} x={at * bar} width={bar} height={HEIGHT} />
            <rect class="critical" x={at * bar} y={HEIGHT - critical * unit} width={bar - 2} height={critical * unit} />
            <rect
              class="warning"
              x={at * bar}
              y={HEIGHT - all[at]! * unit}
              width={bar - 2}
              height={Math.max(0, Warning[at]! * unit - (critical > 0 ? 1 : 0))}
            />
          </g>
        ))}
        {drag.chosen && (
          <rect
            class={styles.chosen}
            x={drag.chosen[0] * WIDTH}
            width={(drag.chosen[1] - drag.chosen[0]) * WIDTH}
            height={HEIGHT}
          />
        )}
      </svg>
      {most > 0 && (
        <span class={styles.scale} style={{ top: `${((HEIGHT - most * unit) / (HEIGHT + 1)) * DRAWN_PX}px` }}>
          {count(most)}
        </span>
      )}
      {cuesOf(trouble).map(({ node, hasOthers, time, at }) => (
        <div
          class={styles.cue}
          data-side={at < 0.5 ? 'right' : 'left'}
          style={{ left: `${at * 100}%` }}
          key={node + time}
          title={exactText(Date.parse(time))}
        >
          <span class="cut">{hasOthers ? 'Several nodes' : shortNode(node)} down</span>
        </div>
      ))}
      <figcaption>
        {[0, 1 / 3, 2 / 3].map((part) => (
          <span key={part}>{tickText(startMs + part * lengthMs, lengthMs)}</span>
        ))}
        <span>{isPast ? tickText(startMs + lengthMs, lengthMs) : 'now'}</span>
      </figcaption>
      {isPartial && <p class={styles.most}>Recorded since {exactText(Date.parse(CompleteSince))}</p>}
    </>
  );
}

const timeAt = (ms: number): string => new Date(Math.round(ms)).toISOString();

/** Days have no clock. */
const tickText = (ms: number, lengthMs: number): string =>
  lengthMs > 2 * DAY_MS
    ? new Date(ms).toLocaleDateString('en-GB', { weekday: 'short', day: 'numeric', month: 'short' })
    : clockText(ms);
