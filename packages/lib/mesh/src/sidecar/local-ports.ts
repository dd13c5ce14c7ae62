import { protocolOf, rateLimitsOf, type InstanceRateLimits, type Intention } from '@tribune/config-entry';
import { portNameOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { intentionsFor } from '../intentions';
import type { Registration } from '../registration/registration';
import type { Surroundings } from '../surroundings';

/** A named port of the service beside the proxy. */
export interface LocalPort {
  /** In lower case. */
  readonly name: string;
  readonly port: number;
  readonly protocol: string;
  /** Who may connect to it. The first one that matches decides. */
  readonly intentions: readonly Intention[];
  /** Of requests to it. */
  readonly rateLimits: InstanceRateLimits | undefined;
}

/** Those besides the default port, which callers reach without a name. */
export const localPorts = (
  { LocalServicePorts, identity }: Registration,
  { configuration, sources }: Pick<Surroundings, 'configuration' | 'sources'>,
): readonly LocalPort[] =>
  (LocalServicePorts ?? [])
    .filter(({ Default }) => !Default)
    .map(({ Name, Port }) => {
      const name = portNameOf(identity, Name);
      return {
        name: Name.toLowerCase(),
        port: Port,
        protocol: protocolOf(configuration.entries, name),
        intentions: intentionsFor(name, { configuration, sources }, false),
        rateLimits: rateLimitsOf(name, configuration.entries),
      };
    });

/** The name by which intentions find the default port. */
export function defaultPortName({ LocalServicePorts, identity }: Registration): StoredName {
  const found = LocalServicePorts?.find(({ Default }) => Default);
  return portNameOf(identity, found?.Name ?? '');
}
