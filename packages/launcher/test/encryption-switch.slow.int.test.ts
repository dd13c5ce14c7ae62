import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectMembership } from '@tribune/protocol';
import { eventually, freePort } from '@tribune/testkit';
import { TestPrograms } from '../src/testing/test-programs';

interface Encryption {
  readonly encryptKey?: string;
  readonly encryptVerifyIncoming?: boolean;
  readonly encryptVerifyOutgoing?: boolean;
}

const NAMES = ['a', 'b', 'c'];
const encryptKey = randomBytes(32).toString('base64');
/** Consul's steps: the key everywhere, then everybody encrypts, then only encrypted messages are accepted. */
const STEPS: readonly Encryption[] = [
  {},
  { encryptKey, encryptVerifyIncoming: false, encryptVerifyOutgoing: false },
  { encryptKey, encryptVerifyIncoming: false, encryptVerifyOutgoing: true },
  { encryptKey, encryptVerifyIncoming: true, encryptVerifyOutgoing: true },
];

describe('encryption of a running pool', () => {
  const agents = new Map<string, { readonly programs: TestPrograms; readonly grpcPort: number }>();
  let ports: readonly number[];
  let folder: string;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'tribune-encryption-'));
    ports = await Promise.all(NAMES.map(() => freePort()));
  });
  afterAll(async () => {
    await Promise.all([...agents.values()].map(({ programs }) => programs.stop()));
    rmSync(folder, { recursive: true });
  });

  /** Stops the agent without leaving the pool, and starts it with the next settings. */
  async function restart(name: string, encryption: Encryption): Promise<void> {
    await agents.get(name)?.programs.stop();
    const others = ports.filter((_, index) => NAMES[index] !== name).map((port) => `127.0.0.1:${port}`);
    const programs = new TestPrograms();
    const { pieces: grpcPort } = await programs.start('gossip', {
      ...{ name, bind: '127.0.0.1', 'lan-port': String(ports[NAMES.indexOf(name)]), 'grpc-address': '127.0.0.1:0' },
      ...{ 'data-dir': join(folder, name), 'leave-on-stop': 'false', options: JSON.stringify(encryption) },
      ...{ 'retry-join': others.join(','), 'retry-interval-ms': '200' },
    });
    agents.set(name, { programs, grpcPort });
  }

  /** Each agent knows all others as alive. */
  async function expectComplete(): Promise<void> {
    for (const { grpcPort } of agents.values()) {
      const client = connectMembership({ security: 'plain', address: `127.0.0.1:${grpcPort}` });
      await eventually('all members are alive', async () => {
        const members = await client.members('lan');
        return members.filter(({ status }) => status === 'alive').length === agents.size;
      });
      client.close();
    }
  }

  it('is switched on and off by one restart of each agent a step, and all stay in touch', async () => {
    await Promise.all(NAMES.map((name) => restart(name, STEPS[0]!)));
    await expectComplete();
    for (const encryption of [...STEPS.slice(1), ...STEPS.slice(1, -1).reverse()]) {
      for (const name of NAMES) {
        await restart(name, encryption);
        await expectComplete();
      }
    }
    // The keyring on disk would win over the missing key.
    for (const name of NAMES) {
      rmSync(join(folder, name, 'serf', 'local.keyring'));
      await restart(name, STEPS[0]!);
      await expectComplete();
    }
  });
});
