import {
  addressProblem,
  dialErrorText,
  joinHostPort,
  messageOf,
  splitHostPort,
  type AddressGuard,
} from '@tribune/platform';
import { critical, type Probe } from './probe';

/** Where one run connects. */
export interface Resolved {
  /** The target with an IP address in place of its host. */
  readonly target: string;
  /** The host as the definition names it, and the same with its port. */
  readonly host: string;
  readonly authority: string;
}

/**
 * Resolves the host of `host:port` or `host:port/service` before each run, and probes the address that the guard has returned. A
 * second lookup could give another one.
 */
export function guardedProbe(target: string, guard: AddressGuard, probeAt: (resolved: Resolved) => Probe): Probe {
  const [authority = '', ...path] = target.split('/');
  const named = splitHostPort(authority);
  let probe: Probe | undefined;
  const close = (): void => probe?.close?.();
  return {
    async run(signal) {
      if (!named) return critical(addressProblem('tcp', authority)!);
      let address: string;
      try {
        address = await guard(named.host);
      } catch (thrown) {
        const isLookup = (thrown as NodeJS.ErrnoException).code !== undefined;
        return critical(isLookup ? dialErrorText('tcp', authority, thrown) : messageOf(thrown));
      }
      if (signal.aborted) return critical('check stopped');
      probe = probeAt({ target: [joinHostPort(address, named.port), ...path].join('/'), host: named.host, authority });
      return probe.run(signal).finally(close);
    },
    close,
  };
}
