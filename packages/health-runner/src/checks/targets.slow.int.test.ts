import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { getEventListeners } from 'node:events';
import { checkDefinitionFromJson } from '@tribune/model';
import { addressGuard } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { openEngine, Target, TARGET_CASES } from '@tribune/testkit/check-targets';
import { SELF_SIGNED } from '../testing/self-signed';
import { probeOf } from './probe-of';

/** Leased and external checks have a guard, and so have those from other machines. */
const GUARDS = { local: undefined, guarded: addressGuard({ allowedNetworks: ['127.0.0.1/32'], deniedNetworks: [] }) };
const ROWS = Object.keys(GUARDS).flatMap((place) =>
  TARGET_CASES.filter(({ kind }) => place === 'local' || !['script', 'Docker'].includes(kind)).map((row) => ({
    ...row,
    place,
  })),
);

const engine = new Target(SELF_SIGNED);
const targets = [engine];
const sockets = [];
const noteSocket = ({ socket }) => void sockets.push(socket);
let dockerHost;

beforeAll(async () => {
  dockerHost = await openEngine(engine);
  subscribe('net.client.socket', noteSocket);
});
afterAll(async () => {
  unsubscribe('net.client.socket', noteSocket);
  // The targets still hold their side.
  const isClosed = (socket) => socket.destroyed || targets.some((target) => target.has(socket));
  await eventually('the end of all connections of the probes', () => sockets.every(isClosed)).finally(() =>
    Promise.all(targets.map((target) => target.close())),
  );
});

/** A case that need not wait gets a timeout beyond the test's own. */
async function prepare(row) {
  const target = new Target(SELF_SIGNED);
  targets.push(target);
  const json = { Name: 'check', Interval: '1s', Timeout: row.waits ? '3s' : '1h', ...(await row.open(target)) };
  const { definition, problems } = checkDefinitionFromJson(json);
  expect(problems).toEqual([]);
  const probe = probeOf(definition, { outputBytesMax: 4096, dockerHost, guard: GUARDS[row.place] });
  const { signal } = new AbortController();
  const run = () => probe.run(signal).finally(() => expect(getEventListeners(signal, 'abort')).toEqual([]));
  return { target, run };
}

function expectVerdict(row, { status, output }) {
  expect({ status, output }).toEqual({ status: row.status, output: expect.stringContaining(row.output ?? '') });
  expect(output.length).toBeLessThan(4096 + 200);
}

const TITLE = 'a $place $kind check is $status if its target $name';

describe('without waiting for the timeout', () => {
  test.each(ROWS.filter(({ waits }) => !waits))(TITLE, async (row) => {
    const { target, run } = await prepare(row);
    if (row.closesListener) {
      expect((await run()).status).toBe('passing');
      target.closeListeners();
    }
    expectVerdict(row, await run());
    if (!row.isOrderly) return;
    await eventually('the end of the connections', () => target.connections === 0);
    expect(target.errors).toEqual([]);
  });
});

describe('at the timeout', () => {
  const rows = ROWS.filter(({ waits }) => waits);
  const results = new Map();
  // They all wait at the same time.
  beforeAll(async () => {
    const prepared = await Promise.all(rows.map(prepare));
    for (const [at, { run }] of prepared.entries()) {
      results.set(rows[at], run());
      await new Promise((next) => setTimeout(next, 5));
    }
  });
  test.each(rows)(TITLE, async (row) => expectVerdict(row, await results.get(row)));
});
