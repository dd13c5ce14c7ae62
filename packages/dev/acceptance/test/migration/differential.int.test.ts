import { createReadStream, rmSync } from 'node:fs';
import { join } from 'node:path';
import { compareWithSnapshot, convertArchive, ConvertedState, openFollowerStore } from '@tribune/consul-data/follower';
import { StateMachine } from '@tribune/state-store';
import { AgentProcess, eventually, freePorts } from '@tribune/testkit';
import { Machine, MANAGEMENT } from '../../src/migration/machine';
import { races } from '../../src/migration/writes/operator-writes';
import { randomWrite } from '../../src/migration/writes/random-write';
import { Dice, Writer } from '../../src/migration/writes/write';

const SEEDS = (process.env.TRIBUNE_SEEDS ?? '1,2').split(',').map(Number);
const WRITES = Number(process.env.TRIBUNE_WRITES ?? 4_000);
const WRITES_PER_SNAPSHOT = 50;
const WRITES_PER_REHEARSAL = 500;

/** The differences that the compatibility page lists. Such writes are not sent to Tribune, so that the states stay alike. */
const ONLY_CONSUL_REJECTS = [
  /peer exported service/,
  /listener protocol "tcp"/,
  /marked for deletion/,
  /does not match existing service name/,
  /unknown service ID .* for check ID/,
];

async function server(name) {
  const [ports, [grpc_tls]] = [await AgentProcess.choosePorts(), await freePorts(1)];
  const tokens = { initial_management: MANAGEMENT, agent: MANAGEMENT, default: MANAGEMENT };
  const acl = { enabled: true, default_policy: 'deny', tokens };
  const settings = { server: true, bootstrap: true, acl, connect: { enabled: true }, raft_trailing_logs: 1_000_000 };
  const quick = { performance: { raft_multiplier: 1 }, log_level: 'warn' };
  return new Machine(await AgentProcess.create(name, { ...settings, ...quick, ports: { ...ports, grpc_tls } }, ports));
}

const serves = (machine) =>
  eventually(
    `${machine.name} serves`,
    async () => (await machine.api('GET', '/v1/connect/ca/roots')).Roots?.length > 0,
  );

const isAccepted = ({ status, text }) => status === 200 && text.trim() !== 'false';
const outcomeOf = ({ status, text }) => `${status} ${text.trim().slice(0, 200)}`;

describe.each(SEEDS)('the random writes of TRIBUNE_SEEDS=%d npm run test:migration -- random', (seed) => {
  let consul;
  let tribune;
  let store;
  const snapshots = [];
  const disagreements = [];
  const rehearsals = [];
  let rejected = 0;

  async function saveSnapshot() {
    const path = join(consul.agent.folder, `${snapshots.length}.snap`);
    await consul.saveSnapshot(path);
    snapshots.push(path);
  }

  async function rehearse() {
    const tokens = (await consul.api('GET', '/v1/acl/tokens')).map(({ AccessorID }) => AccessorID);
    const named = tokens.filter((id) => id.startsWith('00000000-1111')).map((id) => `-as=${id}`);
    const report = consul.tribuneCommand('migrate', 'rehearse', '-values', '-rate=5000', ...named);
    rehearsals.push(await report.catch(({ cause }) => cause.stdout + cause.stderr));
  }

  beforeAll(async () => {
    [consul, tribune] = [(await server('consul')).startConsul(), (await server('tribune')).startTribune()];
    await Promise.all([consul, tribune].map(serves));
    const [dice, toConsul, toTribune] = [new Dice(seed), new Writer(consul), new Writer(tribune)];
    for (let count = 1; count <= WRITES; count++) {
      const write = randomWrite(dice);
      const expected = await toConsul.send(write);
      if (!isAccepted(expected)) rejected++;
      const actual = ONLY_CONSUL_REJECTS.some((text) => text.test(expected.text))
        ? expected
        : await toTribune.send(write);
      if (isAccepted(actual) !== isAccepted(expected))
        disagreements.push(
          `${count} ${JSON.stringify(write)}: Consul ${outcomeOf(expected)}, Tribune ${outcomeOf(actual)}`,
        );
      if (count % WRITES_PER_SNAPSHOT !== 0) continue;
      for (const batch of races(count)) await Promise.all(batch.map((one) => toConsul.send(one)));
      await saveSnapshot();
      if (count % WRITES_PER_REHEARSAL === 0) await rehearse();
    }
    await consul.stop();
    // Without its snapshots, the directory has the whole log.
    const raft = join(consul.agent.dataFolder, 'raft');
    rmSync(join(raft, 'snapshots'), { recursive: true });
    store = await openFollowerStore(join(consul.agent.folder, 'follower'), { path: raft, end: { index: 0, term: 0 } });
  });

  afterAll(async () => {
    await store?.close();
    for (const machine of [consul, tribune]) await machine?.stop().then(() => machine.agent.dispose());
  });

  /** Returns the differences from each snapshot. `resume` can move the replay to the snapshot that it has reached. */
  async function differencesOfReplay(resume) {
    const machine = new StateMachine();
    const state = new ConvertedState(machine, store);
    const lines = [];
    for (const path of snapshots) {
      const snapshot = await convertArchive(createReadStream(path));
      await state.advance(snapshot.base.index);
      const reference = await compareWithSnapshot(machine.snapshot(), snapshot, store);
      for (const { kind, name, onlyIn, fields } of reference.differences)
        lines.push(`${state.index} ${kind} ${name}: ${onlyIn ? `only in the ${onlyIn}` : fields.join(', ')}`);
      if (resume || reference.differences.length > 0) await state.adopt(reference.state, false);
    }
    expect([...state.unsupported]).toEqual([]);
    return lines;
  }

  test("the replay of the whole log equals each of Consul's snapshots", async () => {
    expect(await differencesOfReplay(false)).toEqual([]);
  });

  test('so does the replay from the snapshot before', async () => {
    expect(await differencesOfReplay(true)).toEqual([]);
  });

  test('Tribune accepts and rejects the same writes', () => {
    expect(disagreements).toEqual([]);
    expect(Math.min(rejected, WRITES - rejected)).toBeGreaterThan(WRITES / 10);
  });

  test('a rehearsal finds only differences that the compatibility page explains', () => {
    expect(rehearsals.filter((report) => !/^Asked \d{3,} questions .*: no unexplained/m.test(report))).toEqual([]);
  });

  test.each(["Consul's state", "Tribune's state"])('Consul restores the export of %s', async (which) => {
    const [source, exported] = [`${which[0]}.snap`, `${which[0]}-export.snap`].map((name) =>
      join(tribune.agent.folder, name),
    );
    const original = which.startsWith('Consul') ? snapshots.at(-1) : await tribune.saveSnapshot(source);
    const omissions = await tribune.tribuneCommand('migrate', 'export', `-snapshot=${original}`, exported);
    const restored = (await server(which.startsWith('Consul') ? 'consul' : 'tribune')).startConsul();
    try {
      await serves(restored);
      await restored.consulCommand('snapshot', 'restore', exported);
      const report = await restored
        .tribuneCommand('migrate', 'verify', '-strict', original)
        .catch(({ message }) => message);
      // The new server registers its own node again.
      const isOwn = (line) => new RegExp(`^(node|check) ${restored.name}\\b`).test(line);
      const isNamed = (line) =>
        omissions.includes(`(generate a new one): ${/^peering (.*): differs in secret$/.exec(line)?.[1]}`);
      // Consul's controllers decide the status of gateways and routes anew.
      const isStatus = (line) => /: differs in (Status\.[\w.]+(, |$))+$/.test(line);
      const differences = report.split('\n').filter((line) => /: (only in|differs in|\d+ in)/.test(line));
      expect(differences.filter((line) => !isOwn(line) && !isNamed(line) && !isStatus(line))).toEqual([]);
      expect(report).toMatch(/Compared \d\d+ records/);
    } finally {
      await restored.stop();
      await restored.agent.dispose();
    }
  });
});
