import { Since } from '../../../parts/time';
import type { Token } from '../objects';

interface LastUseProps {
  readonly token: Token;
  /** Also from where. */
  readonly hasPlace?: boolean;
}

/** How long ago a token was used; for one without a use, since when that is known. */
export function LastUse({ token: { LastUse: use, UnusedSince }, hasPlace }: LastUseProps) {
  if (!use)
    return (
      <span class="faint" title={UnusedSince ? undefined : 'Recorded from about a minute after access control starts'}>
        {UnusedSince ? (
          <>
            unused for <Since at={UnusedSince} />
          </>
        ) : (
          'not known yet'
        )}
      </span>
    );
  const place = [use.Address && `from ${use.Address}`, use.Node && `at ${use.Node}`].filter(Boolean).join(' ');
  // Exact to the hour.
  if (Date.now() - Date.parse(use.Time) < HOUR_MS) return <span title={place}>this hour{hasPlace && ` ${place}`}</span>;
  return (
    <span title={place}>
      <Since at={use.Time} />
      {hasPlace && ` ago ${place}`}
    </span>
  );
}

const HOUR_MS = 3_600_000;
