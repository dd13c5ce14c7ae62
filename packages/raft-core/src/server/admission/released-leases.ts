import { isSingleUseLease, type LeaseKey } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import { invalid, type Finding, type Write } from './write';

/** These take a few megabytes, and cover the minutes for which a request can be under way. */
const REMEMBERED_MAX = 32_768;

/** Refuses a copy of a registration that arrives after its own release, and would bring the instance back for a TTL. */
export class ReleasedLeases {
  private readonly released = new BoundedMap<string, true>({ sizeMax: REMEMBERED_MAX });

  findingOn(write: Write): Finding {
    if (write.kind !== 'register' && write.kind !== 'lease-end') return undefined;
    const { command } = write;
    if (command.type === 'lease-end' && !command.isExpired)
      for (const key of command.leases) if (isSingleUseLease(key.lease)) this.released.set(nameOf(key), true);
    const service = command.type === 'register' ? command.service : undefined;
    if (!service?.lease || !this.released.has(nameOf({ instance: service.id, lease: service.lease.id })))
      return undefined;
    return invalid('the lease was released: register with a new one');
  }
}

const nameOf = ({ instance, lease }: LeaseKey): string => `${lease} ${instance.toLowerCase()}`;
