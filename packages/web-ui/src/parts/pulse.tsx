import { MINUTES, pulseBars, UNKNOWN } from './pulse-bars';

const STEP = 4;
const HEIGHTS = { passing: 0, maintenance: 5, warning: 8, critical: 14 } as const;

interface PulseProps {
  /** As `/v1/health/timeline/services` gives them; undefined when nothing has changed. */
  readonly runs: string | undefined;
  /** Of one bar, in pixels: 4 in lists, 3 in narrow places. */
  readonly step?: number;
}

/** The last hour of health: a flat line when all was well, bars that rise with severity. */
export function Pulse({ runs, step = STEP }: PulseProps) {
  const bars = pulseBars(runs);
  const minutes = bars.filter((state) => state === 'warning' || state === 'critical').length * 2;
  const width = (MINUTES / 2) * step;
  // A flat line would say that all was well.
  if (runs === UNKNOWN) return <svg class="pulse" width={width} height="16" aria-hidden="true" />;
  return (
    <svg
      class="pulse"
      preserveAspectRatio="none"
      viewBox={`0 0 ${width} 16`}
      width={width}
      height="16"
      role="img"
      aria-label={minutes === 0 ? 'Last hour: passing' : `Last hour: ${minutes} minutes not passing`}
    >
      <path class="calm" d={`M0 14.5H${width - 1}`} />
      {bars.map((state, at) =>
        state === 'passing' ? null : (
          <rect class={state} x={at * step} y={15 - HEIGHTS[state]} width={step - 1} height={HEIGHTS[state]} />
        ),
      )}
    </svg>
  );
}
