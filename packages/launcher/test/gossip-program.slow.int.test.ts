import { spawnSync } from 'node:child_process';
import { join as joinPath } from 'node:path';
import { connectMembership, type MembershipClient } from '@tribune/protocol';
import { eventually, GossipProcess } from '@tribune/testkit';

const warning = (name: string): string =>
  `The flags and variables of ${name} are deprecated. Use 'tribune agent -pieces=${name} -config-dir=DIRECTORY' instead, which reads the configuration of the agent.\n`;

const isIn = async (client: MembershipClient, name: string, status: string) =>
  (await client.members('lan')).some((member) => member.name === name && member.status === status);

describe('gossip as a separate process', () => {
  it('joins, can be watched over gRPC, detects a crash, and leaves on SIGTERM', async () => {
    const a = new GossipProcess(['--name=a', '--profile=local', '--tags=role=consul,dc=dc1']);
    const { lanPort, grpcPort, adminPort } = await a.ready();
    const join = [`--retry-join=127.0.0.1:${lanPort}`, '--retry-interval-ms=200', '--profile=local'];
    const [b, c] = [new GossipProcess(['--name=b', ...join]), new GossipProcess(['--name=c', ...join])];
    const client = connectMembership({ security: 'plain', address: `127.0.0.1:${grpcPort}` });
    try {
      await eventually(async () => (await isIn(client, 'b', 'alive')) && isIn(client, 'c', 'alive'));
      expect((await client.localMember()).tags).toEqual({ role: 'consul', dc: 'dc1' });
      expect(await (await fetch(`http://127.0.0.1:${adminPort}/readyz`)).text()).toBe('ready\n');
      expect(await (await fetch(`http://127.0.0.1:${adminPort}/metrics`)).text()).toMatch(
        /tribune_gossip_packets_sent_total/,
      );
      await b.stop();
      expect((await b.exited).code).toBe(0);
      await eventually(() => isIn(client, 'b', 'left'));
      await c.stop('SIGKILL');
      await eventually(() => isIn(client, 'c', 'failed'));
    } finally {
      client.close();
      await a.stop();
      expect((await a.exited).code).toBe(0);
      await Promise.all([b.stop('SIGKILL'), c.stop('SIGKILL')]);
    }
  });

  it('reports all invalid flags and exits with 1', async () => {
    const unknown = new GossipProcess(['--name=a', '--colour=red']);
    const wrong = new GossipProcess([`--name=${'a'.repeat(256)}`, '--encrypt=c2hvcnQ=', '--wan-port=99999']);
    const profile = new GossipProcess(['--name=a', '--profile=fast', '--tags=x']);
    expect((await unknown.ended).code).toBe(1);
    expect(unknown.errors).toBe(`${warning('gossip')}flag provided but not defined: -colour\n`);
    expect((await wrong.ended).code).toBe(1);
    expect(wrong.errors.trim().split('\n')).toEqual([
      warning('gossip').trim(),
      expect.stringMatching(/^name "a+": 1 to 255 bytes/),
      'encryptKey: key size must be 16, 24 or 32 bytes',
      expect.stringMatching(/^wan.port 99999: /),
    ]);
    expect((await profile.ended).code).toBe(1);
    expect(profile.errors).toBe(
      `${warning('gossip')}--tags: "x" is not name=value\n--profile: "fast" is not one of lan, brisk, wan, local\n`,
    );
  });
});

test.each(['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway'])(
  'dist/main.js of the package %s is its program',
  (name) => {
    const main = joinPath(__dirname, '../..', name, 'dist/main.js');
    const { status, stderr } = spawnSync(process.execPath, [main, '--colour=red'], { encoding: 'utf8', env: {} });
    expect(status).toBe(1);
    expect(stderr).toContain(`${warning(name)}flag provided but not defined: -colour\n`);
  },
);
