import { VIRTUAL_NETWORK } from '@tribune/model';
import { DutyWorld } from '../testing/duty-world';
import { KeepVirtualNetwork } from './keep-virtual-network';

test('the network of virtual addresses follows the configuration', async () => {
  const world = new DutyWorld();
  const lead = async (network: string): Promise<string | undefined> => {
    const duty = new KeepVirtualNetwork(network, world.collaborators);
    duty.begin();
    await world.settle(2_000);
    duty.end();
    return world.machine.view.tables.entries.get(VIRTUAL_NETWORK.kind, VIRTUAL_NETWORK.name)?.value;
  };
  expect(await lead('240.0.0.0/4')).toBeUndefined();
  expect(await lead('10.0.0.0/8')).toBe('"10.0.0.0/8"');
  expect(await lead('240.0.0.0/4')).toBe('"240.0.0.0/4"');
});
