import { Datacenters, Duties } from '@tribune/federation';
import { inSequence } from '@tribune/platform';
import { TenancySwitch } from '@tribune/replica';
import { Telemetry } from '@tribune/telemetry';
import { CatalogApi } from '../../src/index';

/** The front end with the duties and the other parts that the launcher runs beside it. */
export function withDuties(options, collaborators) {
  const datacenters = new Datacenters(
    { datacenter: options.datacenter, domain: 'consul', security: 'plain' },
    collaborators,
  );
  const [tenancy, telemetry] = [new TenancySwitch(collaborators), new Telemetry(collaborators, options.telemetry)];
  const duties = new Duties(options, { ...collaborators, datacenters });
  const api = new CatalogApi(options, {
    tenancy,
    telemetry,
    ...collaborators,
    datacenters,
    peerStreams: duties.peerStreams,
  });
  const streams = { start: async () => undefined, stop: async () => duties.peerStreams.close() };
  const work = duties.create((reason) => {
    throw reason;
  });
  return {
    api,
    duties,
    all: inSequence([api.core, tenancy, telemetry, datacenters, api.http, streams, ...(options.server ? [work] : [])]),
  };
}
