import { encodeCommand, HASH_FORMAT, StateMachine, type StateHashes } from '@tribune/state-store';
import type { Clock } from '@tribune/platform';
import { setKey } from '../testing/test-server';
import { StateAudit, type Divergence, type Minority } from './state-audit';

/** Never waits. */
const clock: Clock = {
  monotonicMs: () => 0,
  wallMs: () => 0,
  setTimer(_delayMs, callback) {
    setImmediate(callback);
    return { cancel: () => undefined };
  },
};

/** Server `one` of three with one key, after a round at index 2. */
async function auditor(voters = ['one', 'two', 'three']) {
  const machine = new StateMachine();
  machine.apply(2, encodeCommand(setKey('k', 'v')));
  const audit = new StateAudit(machine, clock, () => voters);
  const said: { divergences: Divergence[]; minorities: Minority[] } = { divergences: [], minorities: [] };
  audit.onDivergence = (divergence) => said.divergences.push(divergence);
  audit.onMinority = (minority) => said.minorities.push(minority);
  const { tables } = await new Promise<StateHashes>((resolve) => {
    audit.onHashed = resolve;
    audit.mark(2);
  });
  const report = (server: string, kv = tables['kv']!, format = HASH_FORMAT): void =>
    audit.received({ index: 2, tables: { ...tables, kv }, server, format });
  return { report, said, own: tables['kv'] };
}

describe('the audit of a server', () => {
  it('reports nothing while all states are equal', async () => {
    const { report, said } = await auditor();
    for (const server of ['one', 'two', 'three']) report(server);
    expect(said).toEqual({ divergences: [], minorities: [] });
  });

  it('reports a server whose state differs, once', async () => {
    const { report, said, own } = await auditor();
    for (const server of ['one', 'two', 'three']) report(server, server === 'three' ? 'other' : own);
    report('three', 'other');
    expect(said).toEqual({
      divergences: [{ index: 2, table: 'kv', server: 'three', theirs: 'other', own }],
      minorities: [],
    });
  });

  it('reports that this server is wrong as soon as a majority has another state', async () => {
    const { report, said, own } = await auditor();
    report('two', 'other');
    expect(said.minorities).toEqual([]);
    report('three', 'other');
    expect(said.minorities).toEqual([{ index: 2, table: 'kv', own, majority: 'other' }]);
  });

  it('reports a divergence without a majority when the two remaining servers of three differ', async () => {
    const { report, said } = await auditor();
    report('one');
    report('two', 'other');
    expect([said.divergences.map(({ server }) => server), said.minorities]).toEqual([['two'], []]);
  });

  it('ignores hashes of another format, and servers without a vote', async () => {
    const { report, said } = await auditor();
    for (const server of ['two', 'three']) report(server, 'other', HASH_FORMAT + 1);
    for (const server of ['four', 'five']) report(server, 'other');
    expect(said).toEqual({ divergences: [], minorities: [] });
  });

  it('asks for the voters no more once it was stopped: the node has ended', async () => {
    const machine = new StateMachine();
    // More than one step.
    for (let i = 1; i <= 5_000; i++) machine.apply(i, encodeCommand(setKey(`k${i}`, 'v')));
    const voters = jest.fn(() => ['one']);
    const audit = new StateAudit(machine, clock, voters);
    audit.mark(5_000);
    audit.stop();
    audit.mark(5_001);
    for (let i = 0; i < 100; i++) await new Promise(setImmediate);
    expect(voters).not.toHaveBeenCalled();
  });
});

describe('the next round', () => {
  /** The hashes of the first table take `busyMs`, in two steps. */
  async function after(busyMs) {
    let nowMs = 0;
    const machine = new StateMachine();
    jest.spyOn(machine, 'hashing').mockImplementationOnce(function* () {
      nowMs += busyMs / 2;
      yield;
      nowMs += busyMs / 2;
      return 'hash';
    });
    const audit = new StateAudit(machine, { ...clock, monotonicMs: () => nowMs });
    const hashed = new Promise((resolve) => (audit.onHashed = resolve));
    audit.mark(1);
    const isDueAt = (ms) => ((nowMs = ms), audit.isDue);
    const wasDueMeanwhile = audit.isDue;
    await hashed;
    return { isDueAt, wasDueMeanwhile };
  }

  it('is not due while the server is still hashing', async () => {
    expect((await after(0)).wasDueMeanwhile).toBe(false);
  });

  it('is due when hashing has taken no more than a hundredth of the time', async () => {
    const { isDueAt } = await after(4_000);
    expect([isDueAt(399_000), isDueAt(400_000)]).toEqual([false, true]);
  });

  it('is due after 15 minutes if the process was suspended while it hashed', async () => {
    const { isDueAt } = await after(600_000);
    expect([isDueAt(899_000), isDueAt(900_000)]).toEqual([false, true]);
  });
});
