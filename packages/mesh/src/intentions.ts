import {
  matchIntentions,
  serviceIntentions,
  type Intention,
  type ServiceIntentions,
  type Stored,
} from '@tribune/config-entry';
import { namedPort } from '@tribune/model';
import type { Configuration } from './configuration';

const ALL = '*';

/** Who may connect to a service. The first one that matches decides. */
export const intentionsFor = (service: string, configuration: Configuration): readonly Intention[] =>
  configuration.once(`intentions for ${service}`, () => {
    const entries = [...withService(service), ALL].flatMap(
      (name) => configuration.storedNamed(serviceIntentions, name) ?? [],
    );
    return matchIntentions([...new Set(entries)], 'destination', service);
  });

function withService(name: string): readonly string[] {
  const port = namedPort(name);
  return port ? [name, ...withService(port.service)] : [name];
}

/** The entries with an intention whose source is this service, or all services. */
export function entriesWithSource(service: string, configuration: Configuration): readonly Stored<ServiceIntentions>[] {
  const bySource = configuration.once('intentions by source', () => {
    const found = new Map<string, Stored<ServiceIntentions>[]>();
    for (const stored of configuration.stored(serviceIntentions))
      for (const { Name } of stored.entry.Sources ?? []) if (!found.get(Name)?.push(stored)) found.set(Name, [stored]);
    return found;
  });
  return [...new Set([...(bySource.get(service) ?? []), ...(bySource.get(ALL) ?? [])])];
}
