// Runs the table of misbehaving targets with the health checks of both programs.
import { setTimeout as sleep } from 'node:timers/promises';
import { TRIBUNE } from '@tribune/testkit';
import { openEngine, Target, TARGET_CASES } from '@tribune/testkit/check-targets';
import { waitReady } from '../diff-http.mjs';
import { startAgent } from '../lib/agents.mjs';
import { selfSigned } from '../lib/cert.mjs';
import { brief } from '../lib/compare.mjs';
import { Side } from '../lib/normalize.mjs';

const TIMEOUT_MS = 3_000;
/** A check that has no result after this time never gets one. */
const RESULT_MS = 4 * TIMEOUT_MS;
const AT_ONCE = 12;
const certificate = selfSigned('localhost');

/** Returns the first result of the check that `isAwaited` accepts, or else its last one. */
async function resultOf(agent, id, isAwaited) {
  const url = `${agent.http}/v1/agent/checks?filter=${encodeURIComponent(`CheckID == "${id}"`)}`;
  for (const endMs = Date.now() + RESULT_MS; ; await sleep(250)) {
    const { Status, Output } = (await (await fetch(url)).json())[id];
    const result = { status: Output === '' ? 'none' : Status, output: Output };
    if (isAwaited(result.status) || Date.now() > endMs) return result;
  }
}

async function observe(agent, row, id) {
  const target = new Target(certificate);
  const put = (path, body) => fetch(`${agent.http}/v1/agent/check/${path}`, { method: 'PUT', body });
  try {
    const check = { Name: id, Interval: '1s', Timeout: `${TIMEOUT_MS}ms`, ...(await row.open(target)) };
    const response = await put('register', JSON.stringify(check));
    if (!response.ok) return { status: 'refused', output: await response.text() };
    const first = await resultOf(agent, id, (status) => status !== 'none');
    if (!row.closesListener) return first;
    if (first.status !== 'passing') return { ...first, status: `${first.status} too early` };
    target.closeListeners();
    return await resultOf(agent, id, (status) => status !== 'passing');
  } finally {
    // Consul waits for a running probe, which can end only with its connection.
    await Promise.all([put(`deregister/${id}`), target.close()]);
  }
}

const mismatch = (program, { status, output }, expected) =>
  status === expected.status && output.includes(expected.output ?? '')
    ? []
    : [`${program} ${status} ${brief(output)}; expected ${expected.status} ${expected.output ?? ''}`];

async function compare([consul, tribune], row, id) {
  const [theirs, ours] = await Promise.all([observe(consul, row, id), observe(tribune, row, id)]);
  return {
    name: `${row.kind}: a target that ${row.name}`,
    differences: [...mismatch('Consul', theirs, row.consul ?? row), ...mismatch('Tribune', ours, row)],
    isIntended: row.consul !== undefined,
  };
}

/** It has agents of its own, which may run scripts and which know only the engine of the table. */
export async function* checkResults(_pair, { consul }) {
  const engine = new Target(certificate);
  const env = { DOCKER_HOST: await openEngine(engine) };
  const agents = [consul, TRIBUNE].map((bin, at) =>
    startAgent({ bin, env, profile: 'dev', base: 21_600 + 100 * at, label: 'ab'[at] }),
  );
  try {
    await Promise.all(agents.map(({ http }, at) => waitReady(new Side('AB'[at], http), 'dev')));
    const [left, results] = [TARGET_CASES.entries(), []];
    const work = async () => {
      for (const [at, row] of left) results[at] = await compare(agents, row, `case-${at}`);
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    yield* results;
  } finally {
    await Promise.all([engine.close(), ...agents.map((agent) => agent.stop())]);
  }
}
