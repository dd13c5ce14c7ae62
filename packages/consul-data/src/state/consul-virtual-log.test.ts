import { CHOSEN_ADDRESSES } from '@tribune/model';
import { aNode, aService, Harness } from '@tribune/state-store/testing';
import type { PackedValue } from '@tribune/platform/msgpack';
import { virtualCommands } from './consul-virtual-log';

const packed = (members: object): PackedValue => new Map(Object.entries(members)) as never;
const formats = packed({ Entry: packed({ Key: Buffer.from('virtual-ips'), Value: Buffer.from('true') }) });
const choice = (Name: string, ...addresses: string[]): PackedValue =>
  packed({
    Service: packed({ ServiceName: packed({ Name: Buffer.from(Name) }) }),
    ManualIPs: addresses.map((address) => Buffer.from(address)),
  });

test('an address that was chosen belongs to the last service that got it', () => {
  const harness = new Harness();
  const apply = (type: number, value: PackedValue): void => {
    for (const command of virtualCommands(type, value, harness.tables)) harness.apply(command as never);
  };
  const chosen = (): unknown =>
    Object.fromEntries(
      harness.tables.entries.ofKind(CHOSEN_ADDRESSES).map(({ name, value }) => [name, JSON.parse(value).addresses]),
    );
  apply(31, formats);
  for (const service of ['web', 'api'])
    harness.apply({
      ...{ type: 'register', node: aNode(), skipNodeUpdate: false, checks: [] },
      service: aService({ id: service, service, connectNative: true }),
    });
  apply(43, choice('Web', '10.1.0.2', '10.1.0.1'));
  apply(43, choice('api', '10.1.0.2'));
  apply(43, choice('nobody', '10.1.0.1'));
  expect(chosen()).toEqual({ web: ['10.1.0.1'], api: ['10.1.0.2'] });
});
