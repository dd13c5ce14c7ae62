import { useAnswer } from '../../live/answers';

const EVERY_MS = 10_000;

/** Says why replication is paused, if it is and the token has `operator:read`. */
export function PausedReplication() {
  const sources = useAnswer('GET /v1/internal/replication', {}, { everyMs: EVERY_MS }).value.data ?? [];
  const reasons = new Set(sources.filter(({ Paused }) => Paused).map(({ LastErrorMessage }) => LastErrorMessage));
  if (reasons.size === 0) return null;
  return (
    <p role="alert">
      <b>Replication is paused.</b> {[...reasons].join('. ')}.
    </p>
  );
}
