import { isUsableIn } from '@tribune/config-entry';
import type { Configuration } from '../configuration';

/** Whether a service is in the proxy's partition, or exported to it. */
export const isUsable = (service: string, { entries, partition }: Configuration): boolean =>
  isUsableIn(entries, service, partition);
