import { briskDefaults } from '@tribune/gossip';
import { SimPool } from '@tribune/gossip/testing';
import { runAnomaly, runDetection, VARIANTS } from './anomalies';
import { modelledSpreadMs, runLoad, runSpread } from './spread';

/** Short versions of the experiments that `npm run sim -- gossip` has. */
describe('a pool in virtual time', () => {
  it('declares no healthy member dead while a quarter of the pool is overloaded', () => {
    expect(runAnomaly({ slow: 16, holdMs: 32_768 }, {}, 1, 'paused')).toEqual({ falsePositives: 0, atHealthy: 0 });
  });

  it('has far fewer false positives than plain SWIM while members are isolated repeatedly', () => {
    const cell = { slow: 4, holdMs: 32_768 };
    const plain = runAnomaly(cell, VARIANTS['SWIM (α 5, β 1, no LHM)']!, 1, 'delayed');
    const ours = runAnomaly(cell, {}, 1, 'delayed');
    expect(plain.falsePositives).toBeGreaterThan(1000);
    expect(ours.falsePositives).toBeLessThan(plain.falsePositives / 50);
  });

  // With blocked sends memberlist's algorithm has memberlist's results (143 and 14 here).
  it('repeats the results of memberlist with blocked sends as in Go', () => {
    const cell = { slow: 16, holdMs: 32_768 };
    const plain = runAnomaly(cell, VARIANTS['SWIM (α 5, β 1, no LHM)']!, 1, 'blocked').falsePositives;
    const lifeguard = runAnomaly(cell, VARIANTS['Lifeguard α 5 β 6']!, 1, 'blocked').falsePositives;
    expect(plain).toBeGreaterThan(143 / 3);
    expect(plain).toBeLessThan(143 * 3);
    expect(lifeguard).toBeGreaterThan(14 / 3);
    expect(lifeguard).toBeLessThan(14 * 3);
  });

  // memberlist 0.2.2 had 22 false positives in all cells, 14 of them in this one, 2 at healthy members.
  it.each([
    ['lan', 'delayed', {}],
    ['lan', 'paused', {}],
    ['brisk', 'blocked', briskDefaults],
  ] as const)('has fewer false positives than memberlist in C16 D33s (%s %s)', (_, kind, knobs) => {
    const { falsePositives, atHealthy } = runAnomaly({ slow: 16, holdMs: 32_768 }, knobs, 1, kind);
    expect(falsePositives).toBeLessThanOrEqual(14);
    expect(atHealthy).toBeLessThanOrEqual(2);
  });

  it.each([
    ['lan', {}],
    ['brisk', briskDefaults],
  ])('has no false positives with 30 %% packet loss for 10 minutes (%s)', (_, knobs) => {
    const pool = new SimPool({ seed: 3, loss: 0.3, knobs });
    const dead: string[] = [];
    pool.observe = ({ fact }) => fact.kind === 'departed' && dead.push(fact.member.name);
    pool.addConverged(20);
    pool.run(600_000);
    expect(dead).toEqual([]);
  });

  it('has no false positives when UDP is blocked and TCP works for 10 minutes', () => {
    const pool = new SimPool({ seed: 4 });
    const dead: string[] = [];
    pool.observe = ({ fact }) => fact.kind === 'departed' && dead.push(fact.member.name);
    pool.link = () => ({ packets: false, streams: true });
    pool.addConverged(10);
    pool.run(600_000);
    expect(dead).toEqual([]);
  });

  it('marks no member as failed that pauses for four seconds', () => {
    const dead: string[] = [];
    for (let seed = 1; seed <= 30; seed++) {
      const pool = new SimPool({ seed });
      pool.observe = ({ fact }) => fact.kind === 'departed' && dead.push(fact.member.name);
      pool.addConverged(3 + (seed % 6));
      pool.run(5_000 + 137 * seed);
      pool.pause('n1');
      pool.run(4_000);
      pool.release('n1');
      pool.run(10_000);
    }
    expect(dead).toEqual([]);
  });

  it('detects a crash among 64 members as fast as memberlist', () => {
    const runs = [1, 2, 3, 4, 5].map((seed) => runDetection(64, {}, seed, 'kill'));
    expect(runs.reduce((sum, { first }) => sum + first, 0) / runs.length).toBeLessThanOrEqual(9_000);
    for (const { first, p99 } of runs) expect(p99 - first).toBeLessThan(1_000);
  });

  // memberlist 0.2.2 at the same α: 8.6 to 8.8 s.
  it('detects the end of a process faster than memberlist if its machine still runs', () => {
    const runs = [1, 2, 3, 4, 5].map((seed) => runDetection(64, {}, seed, 'crash'));
    expect(runs.reduce((sum, { first }) => sum + first, 0) / runs.length).toBeLessThan(4_500);
  });

  it('detects a crash among 8 members within 6 s on all, mostly within 4 s, with the profile brisk', () => {
    const runs = Array.from({ length: 20 }, (_, i) => runDetection(8, briskDefaults, i + 1, 'kill'));
    const firsts = runs.map(({ first }) => first).sort((a, b) => a - b);
    expect(firsts[10]).toBeLessThanOrEqual(4_000);
    for (const { p99 } of runs) expect(p99).toBeLessThanOrEqual(6_000);
  });

  it("informs 100 members faster than serf's model", () => {
    for (const seed of [1, 2, 3]) expect(runSpread(100, seed).all).toBeLessThan(modelledSpreadMs(100, 0.9999));
  });

  it('informs all members with 25 % packet loss', () => {
    expect(runSpread(100, 5, { loss: 0.25 }).all).toBeLessThan(modelledSpreadMs(100, 0.9999, { loss: 0.25 }));
  });

  it('sends two packets per second and member, independent of the size', () => {
    for (const members of [10, 200]) {
      const { packets, bytes } = runLoad(members, 10, () => 0);
      expect(packets).toBeCloseTo(2, 0);
      expect(bytes).toBeLessThan(300);
    }
  });
});
