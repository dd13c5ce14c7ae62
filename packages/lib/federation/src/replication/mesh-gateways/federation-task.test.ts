import { aService, harness } from '@tribune/state-store/testing';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { SimClock } from '@tribune/testkit';
import { FederationTask } from './federation-task';

test('other datacenters are told only the mesh gateways of the default tenant', async () => {
  const state = harness();
  for (const owner of [tenant(), tenant('', 'shop'), tenant('eu')]) {
    const name = qualify(owner, 'gateway');
    const service = aService({ id: name, service: name, kind: 'mesh-gateway', port: 8443 });
    state.register(inPartition(owner.partition, 'n'), { service });
  }
  const stopping = new AbortController();
  const ask = jest.fn(async () => stopping.abort());
  const collaborators = {
    view: { tables: state.tables },
    writes: { ask },
    datacenters: { isOfConsul: () => false },
    clock: new SimClock(),
  };
  await new FederationTask({ datacenter: 'dc1', primaryDatacenter: 'dc1' }, collaborators).run(stopping.signal);
  expect(state.tables.services.size).toBe(3);
  expect(JSON.parse(ask.mock.calls[0][0].value).gateways).toMatchObject([{ service: { service: 'gateway' } }]);
});
