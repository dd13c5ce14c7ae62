import { CHOSEN_ADDRESSES, VIRTUAL_ADDRESS } from '@tribune/model';
import { offsetIn, virtualAddressesOf } from './consul-objects';

test('a service keeps its virtual address and those that were chosen for it', () => {
  const packed = new Map<string, unknown>([
    ['Service', new Map([['ServiceName', new Map([['Name', Buffer.from('Web')]])]])],
    ['IP', Buffer.from([0, 0, 0, 2])],
    ['ManualIPs', [Buffer.from('10.1.0.1')]],
    ['CreateIndex', 7],
    ['ModifyIndex', 9],
  ]);
  const common = { name: 'web', session: '', createIndex: 7, modifyIndex: 9 };
  expect(virtualAddressesOf(packed as never)).toEqual([
    { kind: VIRTUAL_ADDRESS, value: '"240.0.0.2"', ...common },
    { kind: CHOSEN_ADDRESSES, value: '{"addresses":["10.1.0.1"],"since":7}', ...common },
  ]);
});

test('a virtual address with too few bytes is reported', () => {
  expect(() => offsetIn(new Map([['IP', Buffer.of(2)]]))).toThrow('a virtual address is cut off');
});
