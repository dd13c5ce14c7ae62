import { Name } from '../../../parts/name';
import { counted } from '../../../parts/number';
import { clockText, exactText } from '../../../parts/time';
import { overrideKindOf } from '../instance';
import { OnNode } from '../instances/instance-cell';
import { ownerOf, type Lane } from './lanes';
import { stretchesOf, type Stretch } from './timeline';
import styles from './timeline.module.css';

export interface Range {
  readonly startMs: number;
  readonly endMs: number;
  /** A moment to mark; NaN: none. */
  readonly atMs: number;
  /** It does not end now. */
  readonly isPast: boolean;
}

const TICKS = 6;
const DAY_MS = 86_400_000;
/** A failure of a second is seen in a week, too. Percent. */
const WIDTH_MIN = 0.4;

const dayText = (ms: number): string => new Date(ms).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });

export function Scale({ range: { startMs, endMs, isPast } }: { readonly range: Range }) {
  const text = endMs - startMs > DAY_MS ? dayText : clockText;
  const ticks = Array.from({ length: TICKS }, (_, at) => startMs + ((endMs - startMs) / TICKS) * at);
  return (
    <div class={styles.ticks} aria-hidden="true">
      {ticks.map((ms, at) => (
        <time key={at}>{text(ms)}</time>
      ))}
      <time>{isPast ? text(endMs) : 'now'}</time>
    </div>
  );
}

interface LaneViewProps {
  readonly lane: Lane;
  /** Only the first lane of an instance has its name. */
  readonly isFirst: boolean;
  readonly range: Range;
}

export function LaneView({ lane, isFirst, range }: LaneViewProps) {
  const { instance, node, check } = lane;
  const { startMs, endMs, atMs } = range;
  const stretches = stretchesOf(check, startMs, endMs)
    .map((one) => ({ ...one, toMs: Math.min(one.toMs, endMs) }))
    .filter(({ state, fromMs, toMs }) => state !== 'passing' && fromMs < toMs);
  const troubles = stretches.filter(({ state }) => state === 'warning' || state === 'critical').length;
  const name = overrideKindOf(check) ?? (check.Name || check.CheckID);
  const percent = (ms: number): number => ((ms - startMs) / (endMs - startMs)) * 100;
  return (
    <div class={styles.lane}>
      <span>
        {isFirst ? (
          <span class={styles.owner}>
            <Name text={instance} />
            {node && <OnNode node={node} />}
          </span>
        ) : (
          <b>
            <span class="sr">{ownerOf(lane)}</span>
            {check.IsSidecar && <span class="quiet">sidecar proxy</span>}
          </b>
        )}
        <span class="cut" title={name}>
          {isFirst && check.IsSidecar ? `Sidecar: ${name}` : name}
        </span>
      </span>
      <div role="img" aria-label={troubles === 0 ? 'never failed' : `Not passing ${counted(troubles, 'time')}`}>
        {stretches.map((one) => (
          <i
            key={one.fromMs}
            class={styles[one.state]}
            title={titleOf(one)}
            style={{
              left: `${percent(one.fromMs)}%`,
              width: `${Math.max(WIDTH_MIN, percent(one.toMs) - percent(one.fromMs))}%`,
            }}
          />
        ))}
        {atMs >= startMs && atMs <= endMs && <i class={styles.cue} style={{ left: `${percent(atMs)}%` }} />}
      </div>
    </div>
  );
}

const titleOf = ({ state, fromMs, toMs }: Stretch): string =>
  `${state === 'absent' ? 'not registered' : state}, ${exactText(fromMs)} to ${exactText(toMs)}`;
