import { TENANCY } from '@tribune/model';
import { startHarness } from './harness/agent-harness';
import { asking, textOf } from './harness/ask';

test('a request that loses the leader after its write does not say that it was not executed', async () => {
  const harness = await startHarness({ leaderHoldMs: 0 });
  const { state } = harness;
  const ask = asking(harness);
  state.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
  const propose = state.propose.bind(state);
  jest.spyOn(state, 'propose').mockImplementation(async (...proposal) => {
    const result = await propose(...proposal);
    state.setLeading(false);
    return result;
  });
  const responses = [await ask('PUT /v1/namespace/a', {}), await ask('PUT /v1/namespace/b', {})];
  await harness.stop();
  expect(responses.map((response) => [response.status, textOf(response)])).toEqual([
    [500, 'the write may or may not have been executed: the servers were lost before the response was complete'],
    [500, 'No cluster leader'],
  ]);
});
