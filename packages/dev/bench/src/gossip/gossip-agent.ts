/** A program that only gossips, so that its cost can be measured. It tells its parent the ports that it chose. */
import { parseArgs } from 'node:util';
import { createGossip, type ProfileName } from '@tribune/gossip';
import { AdminServer, eventLoopLag, Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { GrpcServer, MembershipService } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';

const HOST = '127.0.0.1';

const { values: flags } = parseArgs({
  options: {
    name: { type: 'string', default: '' },
    profile: { type: 'string', default: 'lan' },
    encrypt: { type: 'string' },
    join: { type: 'string' },
    'lan-port': { type: 'string', default: '0' },
    'advertise-port': { type: 'string' },
  },
});

async function main(): Promise<void> {
  const metrics = new Metrics();
  const lan = {
    port: Number(flags['lan-port']),
    profile: flags.profile as ProfileName,
    ...(flags['advertise-port'] && { advertisePort: Number(flags['advertise-port']) }),
  };
  const key = flags.encrypt && { encryptKey: flags.encrypt };
  const gossip = createGossip(
    { name: flags.name, datacenter: 'dc1', bindAddress: HOST, tags: {}, lan, ...key },
    { clock: systemClock, random: systemRandom, logger: silentLogger, metrics },
  );
  const grpc = new GrpcServer({ security: 'plain', address: `${HOST}:0` }, silentLogger);
  const service = new MembershipService({ api: gossip, logger: silentLogger });
  grpc.add('tribune.membership.v1.Membership', service.implementation());
  const admin = new AdminServer({ host: HOST, port: 0 }, { metrics, readiness: () => ({ ready: true }) });
  for (const part of [eventLoopLag(metrics, 'gossip'), gossip, grpc, admin]) await part.start();
  const { join } = flags;
  if (join) await eventually(`a response of ${join}`, async () => (await gossip.join('lan', [join])).joined > 0);
  const { port: lanPort } = (await gossip.members('lan')).find(({ name }) => name === flags.name)!;
  console.log(JSON.stringify({ lanPort, grpcPort: grpc.port, adminPort: admin.port }));
}

void main();
