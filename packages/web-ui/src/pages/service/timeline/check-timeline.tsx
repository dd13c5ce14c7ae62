import { useComputed } from '@preact/signals';
import { useAnswer, type Answer } from '../../../live/answers';
import { currentAt } from '../../../live/connection';
import { timeRange } from '../../../live/time-range';
import { spanSince, timesOf } from '../../../live/time-span';
import { Answered, Empty } from '../../../parts/state-view';
import { TimePicker } from '../../../parts/time-range/time-picker';
import { address } from '../../../shell/router';
import type { SectionProps } from '../service-page';
import { ChangeList } from './change-list';
import { LaneView, Scale } from './lane-view';
import { changesOf, lanesOf, ownerOf, type Lanes } from './lanes';
import styles from './timeline.module.css';
import type { Timeline } from './timeline';

const USUAL = '6h';
/** Lanes grow to the right in steps of this time. */
const STEP_MS = 10_000;

export const CheckTimelineView = ({ service }: SectionProps) => (
  <TimelineView
    useTimeline={(span) => useAnswer('GET /v1/health/timeline/service/{service}', { service, span }).value}
    arrange={lanesOf}
  />
);

interface TimelineViewProps {
  /** A hook. */
  readonly useTimeline: (span: string) => Answer<Timeline>;
  readonly arrange: (timeline: Timeline) => Lanes;
}

/** A lane for each check, and below it what each change said. `?since=` and `?at=` make it a link to a moment. */
export function TimelineView({ useTimeline, arrange }: TimelineViewProps) {
  const nowMs = useComputed(() => Math.ceil(currentAt.value / STEP_MS) * STEP_MS);
  const times = timesOf(timeRange.value, USUAL, nowMs.value);
  const { since, until } = timeRange.value;
  const isPast = until !== '' || since.includes('T');
  // The call ends now, and what came later is left out.
  const answer = useTimeline(isPast ? spanSince(times.startMs, nowMs.value) : since || USUAL);
  const range = { ...times, atMs: Date.parse(address.value.query.get('at') ?? ''), isPast: until !== '' };
  return (
    <>
      <TimePicker usual={USUAL} />
      <div class={styles.scale}>
        <span />
        <Scale range={range} />
      </div>
      <Answered answer={answer}>
        {(timeline) => {
          const { lanes, hidden } = arrange(timeline);
          const changes = changesOf(timeline).filter(
            ({ Time }) => Date.parse(Time) >= times.startMs && Date.parse(Time) <= times.endMs,
          );
          return (
            <>
              <div class={styles.lanes}>
                {lanes.map((lane, at) => (
                  <LaneView
                    key={`${ownerOf(lane)} ${lane.check.CheckID}`}
                    lane={lane}
                    isFirst={at === 0 || ownerOf(lanes[at - 1]!) !== ownerOf(lane)}
                    range={range}
                  />
                ))}
                {hidden > 0 && <p class="note">{hidden} more checks are not drawn. Their changes are in the list.</p>}
              </div>
              <h2>Check output</h2>
              {changes.length > 0 ? (
                <ChangeList changes={changes} />
              ) : (
                <Empty>
                  <p>No check changed in this period.</p>
                </Empty>
              )}
            </>
          );
        }}
      </Answered>
    </>
  );
}
