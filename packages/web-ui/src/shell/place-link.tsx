import { useWaitingCount } from '../live/approvals';
import { Icon } from '../parts/icon';
import type { Place } from './places';
import { address, href } from './router';
import { trouble } from './trouble';

/** A place in the sidebar or the tab bar. A number appears only where something is critical or waits for a person. */
export function PlaceLink({ place }: { readonly place: Place }) {
  const critical = trouble.value[place.name] ?? 0;
  return (
    <a
      href={href(place.name)}
      title={place.title}
      aria-current={address.value.place === place.name ? 'page' : undefined}
    >
      <Icon name={place.icon} />
      <span>{place.title}</span>
      {critical > 0 && (
        <b title={`${critical} critical`}>
          {critical}
          <span class="sr"> critical</span>
        </b>
      )}
      {place.name === 'approvals' && <Waiting />}
    </a>
  );
}

function Waiting() {
  const waiting = useWaitingCount();
  if (waiting === 0) return null;
  return (
    <b data-waiting title={`${waiting} waiting for approval`}>
      {waiting}
      <span class="sr"> waiting</span>
    </b>
  );
}
