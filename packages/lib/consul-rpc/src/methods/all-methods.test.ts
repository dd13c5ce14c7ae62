import { RPC_METHODS } from '@tribune/model';
import { autoConfigRequest } from '../structures/auto-config';
import { allMethods } from './all-methods';
import { enrolmentMethods } from './enrolment';

test('the HTTP API names every method', () => {
  const none = {} as never;
  const methods = { ...allMethods(none), ...enrolmentMethods(none) };
  expect(Object.keys(methods).sort()).toEqual([...RPC_METHODS].sort());
});

test.each([
  ['default', false],
  ['shop', true],
])('auto_config refuses the partition %s: %s', async (Partition, isRefused) => {
  jest
    .spyOn(autoConfigRequest, 'read')
    .mockReturnValueOnce({ Datacenter: '', Segment: '', CSR: '', Partition } as never);
  const configure = enrolmentMethods({} as never)['AutoConfig.InitialConfiguration']!;
  const error = await configure(null, { state: {} } as never).catch(String);
  expect(String(error).includes('no segments and partitions')).toBe(isRefused);
});
