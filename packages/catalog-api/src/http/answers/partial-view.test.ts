import { ReplicaError } from '@tribune/replica';
import { testPipeline } from '../../../test/http-call';
import type { Reply } from '../reply';
import { PUBLIC } from '../../core/calls/read-access';
import type { ReadSpec } from './reads';

const readOver = (viewParts) => testPipeline({ viewParts }).read;
const spec: ReadSpec = {
  topics: [{ kind: 'kvPrefix', prefix: 'a' }],
  access: PUBLIC,
  family: 'kv',
  evaluate: () => ({ index: 1, watch: [], content: { kind: 'notFound' } }),
};

test('rows that are on their way are waited for', async () => {
  const read = readOver({ withTopics: (_topics, run) => Promise.resolve().then(run) });
  await expect(read('', spec)).resolves.toMatchObject({ status: 404 });
});

test('without a server, stale reads come from memory and say how old they may be', async () => {
  const { state, read } = testPipeline({ viewParts: { disconnectedMs: 1500 } });
  state.apply({ type: 'kv', operation: { verb: 'set', key: 'b', value: Buffer.from('1'), flags: 0n } });
  const { headers } = (await read('stale', spec)) as { headers: readonly string[] };
  expect(headers[headers.indexOf('X-Consul-Knownleader') + 1]).toBe('false');
  expect(headers[headers.indexOf('X-Consul-Lastcontact') + 1]).toBe('1500');
});

test('no way to a server is what Consul calls it', async () => {
  const unreachable = new ReplicaError({ code: 'REPLICA_UNREACHABLE' }, 'no server answered in time');
  const read = readOver({ withTopics: () => Promise.reject(unreachable) });
  await expect(read('', { ...spec, family: 'discovery' }, 'GET /v1/catalog/nodes')).rejects.toMatchObject({
    message: 'No known Consul servers',
    detail: { status: 500 },
  });
});

describe('a blocking query whose client has the current answer', () => {
  async function blocked(query: string, hasPassed: boolean) {
    const deferFence = jest.fn(() => ({ end: () => hasPassed }));
    const { state, read } = testPipeline({ viewParts: { deferFence } });
    const set = (value: string) =>
      state.apply({ type: 'kv', operation: { verb: 'set', key: 'a', value: Buffer.from(value), flags: 0n } });
    set('first');
    const ofKey: ReadSpec = {
      ...spec,
      evaluate: ({ kv }) => ({ index: kv.get('a')!.modifyIndex, watch: ['kv/a'], content: { kind: 'notFound' } }),
    };
    const blocking = `index=${state.view.revision}&${query}`;
    // The first query computes the answer, after an ordinary fence.
    await read(blocking, ofKey);
    const fences = jest.spyOn(state, 'readFence');
    const parked = await read(blocking, ofKey);
    const index = new Promise<Reply>((resolve) => parked.subscribe(resolve)).then(({ headers }) =>
      Number(headers[headers.indexOf('X-Consul-Index') + 1]),
    );
    return { state, set, fences, deferFence, index };
  }

  test('needs no ordinary fence if its deferred one has passed', async () => {
    const { state, set, fences, index } = await blocked('wait=1m', true);
    set('second');
    expect(await index).toBe(state.view.revision);
    expect(fences).not.toHaveBeenCalled();
  });

  test('otherwise gets what was committed before it began, not the first change that arrives', async () => {
    const { state, set, fences, index } = await blocked('wait=1m', false);
    fences.mockImplementation(async () => {
      set('third');
      return { kind: 'confirmed', revision: state.view.revision };
    });
    const before = state.view.revision;
    set('second');
    expect(await index).toBe(before + 2);
  });

  test('begins with an ordinary fence if its wait is short', async () => {
    const { fences, deferFence } = await blocked('wait=2s', true);
    expect(fences).toHaveBeenCalledTimes(1);
    expect(deferFence).not.toHaveBeenCalled();
  });
});
