import { useAnswer } from '../../live/answers';
import { isAllowed } from '../../live/permissions';
import { counted } from '../../parts/number';
import { settings } from '../../settings';
import { href } from '../../shell/router';

/** Leads to the services of peers, which the list of services does not have. */
export function ImportedNote() {
  const isAsked = settings.peering && isAllowed('peering', 'read');
  const { data = [] } = useAnswer('GET /v1/peerings', isAsked ? {} : undefined, { everyMs: 30_000 }).value;
  const imported = data.flatMap(({ StreamStatus }) => StreamStatus.ImportedServices ?? []).length;
  if (imported === 0) return null;
  return (
    <p class="note">
      This cluster imports {counted(imported, 'service')}: see <a href={href('peers')}>Peers</a>.
    </p>
  );
}
