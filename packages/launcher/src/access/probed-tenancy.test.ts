import { ApiError } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { ProbedTenancy } from './probed-tenancy';

test('the switch is on as soon as the catalog accepts a namespace, and is then not asked again', async () => {
  const clock = new SimClock();
  const listDatacenters = jest
    .fn()
    .mockRejectedValueOnce(new ApiError({ code: 'UNAVAILABLE' }, 'no connection'))
    .mockRejectedValueOnce(new ApiError({ code: 'FAILED_PRECONDITION' }, 'tenants are off'))
    .mockResolvedValue(['dc1']);
  const tenancy = new ProbedTenancy(() => ({ catalogFor: () => ({ listDatacenters }) as never }), clock);
  const listener = jest.fn();
  tenancy.follow(listener);
  await tenancy.start();
  await clock.elapse(10_000);
  expect([tenancy.hasTenants, listDatacenters.mock.calls.length]).toEqual([false, 2]);
  await clock.elapse(100_000);
  expect([tenancy.hasTenants, listDatacenters.mock.calls.length, listener.mock.calls.length]).toEqual([true, 3, 1]);
});

test('it is undecided until the catalog responds, and queries refresh it at most once a second', async () => {
  const clock = new SimClock();
  const listDatacenters = jest.fn().mockRejectedValue(new ApiError({ code: 'UNAVAILABLE' }, 'no connection'));
  const tenancy = new ProbedTenancy(() => ({ catalogFor: () => ({ listDatacenters }) as never }), clock);
  await Promise.all([tenancy.refresh()!, tenancy.refresh()!]);
  expect([tenancy.isUndecided, tenancy.refresh(), listDatacenters.mock.calls.length]).toEqual([true, undefined, 1]);
  listDatacenters.mockResolvedValue(['dc1']);
  await clock.elapse(1_000);
  await tenancy.refresh();
  expect([tenancy.isUndecided, tenancy.hasTenants]).toEqual([false, true]);
});
