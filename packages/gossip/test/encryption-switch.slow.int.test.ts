import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '@tribune/testkit';
import { FAST, membersAre, startAgent } from './pool-of-agents';

const NAMES = ['a', 'b', 'c'];
const encryptKey = randomBytes(32).toString('base64');
/** Consul's steps: the key everywhere, then everybody encrypts, then only encrypted messages are accepted. */
const STEPS = [
  {},
  { encryptKey, encryptVerifyIncoming: false, encryptVerifyOutgoing: false },
  { encryptKey, encryptVerifyIncoming: false, encryptVerifyOutgoing: true },
  { encryptKey, encryptVerifyIncoming: true, encryptVerifyOutgoing: true },
];

const agents = new Map();
const folder = mkdtempSync(join(tmpdir(), 'tribune-encryption-'));
afterAll(async () => {
  await Promise.all([...agents.values()].map((agent) => agent.stop()));
  rmSync(folder, { recursive: true });
});

test('encryption is switched on and off by one restart of each agent a step, and all stay in touch', async () => {
  const ports = await Promise.all(NAMES.map(() => freePort()));
  /** Stops the agent without leaving the pool, and starts it with the next settings. */
  async function restart(name, encryption) {
    await agents.get(name)?.stop();
    const lan = { port: ports[NAMES.indexOf(name)], profile: 'lan', overrides: FAST };
    agents.set(name, await startAgent(name, { lan, dataDir: join(folder, name), ...encryption }));
    const addresses = ports.slice(0, agents.size).map((port) => `127.0.0.1:${port}`);
    expect((await agents.get(name).join('lan', addresses)).errors).toEqual([]);
    const alive = Object.fromEntries([...agents.keys()].map((one) => [one, 'alive']));
    for (const agent of agents.values()) await membersAre(agent, alive);
  }

  for (const encryption of [...STEPS, ...STEPS.slice(1, -1).reverse()])
    for (const name of NAMES) await restart(name, encryption);
  // The keyring on disk would win over the missing key.
  for (const name of NAMES) {
    rmSync(join(folder, name, 'serf', 'local.keyring'));
    await restart(name, STEPS[0]);
  }
});
