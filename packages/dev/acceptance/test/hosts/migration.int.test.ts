// A cluster of real Consul is migrated to the Debian package and back, by the guide. The tests run in this order.
import { realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { eventually, skipUnless } from '@tribune/testkit';
import { READS, unexpected } from '../../src/lab/hosts/application';
import { ARTIFACTS, bootWithReleases, installation } from '../../src/lab/hosts/artifacts';
import { agentToken, startInProductionShape } from '../../src/lab/hosts/production-shape';
import { prints } from '../../src/lab/shell';
import { ManualBlocks } from '../../src/manual-blocks';

const blocks = new ManualBlocks();
const step = (text) => blocks.claim('migrate', text);
const typed = (text) => blocks.inline('migrate', text);
const consul = process.env.CONSUL_BINARY && realpathSync(process.env.CONSUL_BINARY);

/** The user, the paths and the kind of service are those of HashiCorp's package. */
const installConsul = () => `ln -s '/mnt/consul/${basename(consul)}' /usr/bin/consul
useradd --system consul
install -d -o consul -g consul /etc/consul.d /opt/consul /var/log/consul
touch /etc/consul.d/consul.env
cat > /etc/consul.d/consul.hcl <<END
data_dir = "/opt/consul"
log_file = "/var/log/consul/"
pid_file = "/var/log/consul/pid"
enable_local_script_checks = true
use_streaming_backend = false
END
cat > /usr/lib/systemd/system/consul.service <<END
[Service]
ExecStart=consul agent -config-dir=/etc/consul.d
Type=notify
User=consul
Restart=on-failure
KillMode=process
[Install]
WantedBy=multi-user.target
END
`;

/** The guide names the errors that Consul gives during any restart of a server. */
const besidesConsul = (failures) => unexpected(failures).filter((one) => !/shutting down|EOF|leadership/.test(one));

skipUnless(Boolean(consul), 'Consul 1.22 or later in $CONSUL_BINARY').describe('a migration with packages', () => {
  let cluster, web, application;

  beforeAll(async () => {
    ({ web } = cluster = await bootWithReleases({ consul: dirname(consul) }));
    await cluster.onAll(installConsul() + installation(ARTIFACTS['the Debian package']));
    const check = { name: 'ping', args: ['ping', '-c1', '127.0.0.1'], interval: '2s' };
    await web.write('/etc/consul.d/ping.json', {
      check,
      acl: { tokens: { config_file_service_registration: agentToken(web) } },
    });
    await startInProductionShape(cluster, 'consul');
    application = await cluster.applicationOn(web);
  });
  afterAll(() => cluster?.lab.dispose());

  async function follow(server) {
    await server.run(typed('consul leave') + step('enable --now tribune'));
    await prints(server, 'curl -s http://127.0.0.1:8500/readyz', /this server follows Consul/);
  }

  /** The guide has the operator repeat the command after one error of Consul. */
  async function cutOver(leader, attemptsLeft = 5) {
    try {
      await leader.run(typed('consul snapshot save last.snap && tribune migrate cutover'));
    } catch (error) {
      if (attemptsLeft === 1 || !error.message.includes('cannot take snapshot now')) throw error;
      await cutOver(leader, attemptsLeft - 1);
    }
  }

  async function expectOnly(program) {
    await cluster.healthy();
    const states =
      program === 'consul' ? 'active\nenabled\ninactive\ndisabled\n' : 'inactive\ndisabled\nactive\nenabled\n';
    const script = 'for unit in consul tribune; do systemctl show --value -p ActiveState,UnitFileState $unit; done';
    for (const host of cluster.hosts) expect(await host.run(script)).toBe(states);
  }

  test('the check names what the new user cannot do, until the advice has been followed', async () => {
    // A snapshot through Consul's client agent sometimes fails with a reset connection.
    const script = `${typed('tribune migrate check /etc/consul.d').trim()} || true`;
    const check = (host) => prints(host, script, /State at index/);
    expect(await check(cluster.first)).toMatch(/tls: the user tribune cannot read .*-key\.pem/);
    await cluster.onAll(step('usermod'));
    expect(await check(web)).toMatch(/log_file: .*cannot write.*pid_file: .*runs ping.*Not ready/s);
    await cluster.onAll(step('g+w') + step('ping_group_range'));
    for (const host of cluster.hosts) expect(await check(host)).toContain('Ready to migrate');
    await cluster.first.run(typed('consul snapshot save before.snap'));
  });

  test('an abort before the cutover', async () => {
    const [server] = await cluster.followersFirst();
    const failures = await application.during(async () => {
      await follow(server);
      await server.run(step('raft.follower') + step('enable --now consul'));
      await expectOnly('consul');
    });
    expect(besidesConsul(failures)).toEqual([]);
  });

  test('the servers are replaced', async () => {
    const [one, other, leader] = await cluster.followersFirst();
    const failures = await application.during(async () => {
      for (const server of [one, other]) await follow(server);
      await cutOver(leader);
      await leader.run(step('enable --now tribune'));
      await cluster.healthy();
      await leader.run(typed('tribune migrate verify last.snap'));
    });
    expect(besidesConsul(failures)).toEqual([]);
  });

  test('the client agent is replaced, and keeps its lock and its ping check', async () => {
    await application.during(async () => {
      await web.run(step('KillSignal') + step('enable --now tribune'));
      await expectOnly('tribune');
      await eventually('its first run', async () => (await web.request('GET', '/agent/checks')).ping.Output !== '');
      const { ping } = await web.request('GET', '/agent/checks');
      expect(ping).toMatchObject({ Status: 'passing', Output: expect.stringContaining('1 received') });
    });
  });

  test('the rollback keeps the lock, and every acknowledged write', async () => {
    await application.during(() =>
      web.run(step('signal=QUIT') + step('enable --now consul')).then(() => cluster.healthy()),
    );
    const keys = () => web.request('GET', '/kv/app/?keys');
    const before = await keys();
    await application.during(async () => {
      await cluster.first.run(step('migrate export'));
      for (const server of cluster.servers) await server.run(step('raft.tribune'));
      for (const server of cluster.servers) await server.run(step('enable --now consul'));
      await expectOnly('consul');
    }, READS);
    expect(await keys()).toEqual(expect.arrayContaining(before));
  });
});
