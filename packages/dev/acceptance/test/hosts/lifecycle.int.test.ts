// The life of a cluster from `tribune cluster init`, by the steps of the guides. The tests run in this order.
import { invitationsIn } from '../../src/invited-machine';
import { ARTIFACTS, bootWithReleases, installation } from '../../src/lab/hosts/artifacts';
import { Reader, START_OVER } from '../../src/lab/hosts/reader';
import { prints } from '../../src/lab/shell';
import { ManualBlocks } from '../../src/manual-blocks';

const blocks = new ManualBlocks();
const INSTALL = installation(ARTIFACTS['the Debian package']);
const stepsOf = (page) => blocks.of(page).filter((script) => /^# On (?!a single)/.test(script));
const DIG = 'dig @127.0.0.1 -p 8600 +short';

describe('a cluster from tribune cluster init', () => {
  let cluster, first, web, reader, east, next;

  beforeAll(async () => {
    ({ first, web } = cluster = await bootWithReleases());
    await cluster.onAll(INSTALL);
    reader = new Reader(cluster);
  });
  afterAll(() => cluster?.lab.dispose());

  async function expectCluster() {
    await cluster.healthy();
    await prints(first, 'tribune operator raft list-peers', /^Node.*\n(.* true .*\n){3}$/);
    await prints(first, 'tribune members | grep -c alive', /^4$/m);
  }

  test('four installed machines become a cluster in which DNS finds a service', async () => {
    const startedMs = Date.now();
    await reader.follow(stepsOf('cluster'));
    await prints(first, `${DIG} web.service.consul`, /^10\.0\.0\.21$/m);
    process.stderr.write(`DNS found the service after ${Math.round((Date.now() - startedMs) / 1000)} s\n`);
    await expectCluster();
    for (const host of cluster.hosts) {
      expect(await host.property('NRestarts')).toBe('0');
      expect(await host.run('stat -c %U:%G:%a /etc/tribune.d/cluster.*; find /var/lib/tribune ! -user tribune')).toBe(
        'root:tribune:640\n',
      );
      const open = await host.run(`ss -Hltun | awk '$5 !~ /^127\\./ { sub(/.*:/, "", $5); print $5 }' | sort -u`);
      expect(open.match(/^8[356]\d\d$/gm)).toEqual(host === web ? ['8301', '8501'] : ['8300', '8301', '8302', '8501']);
    }
    await prints(first, 'ls /var/lib/tribune/saved-snapshots', /\.snap/);
  });

  test('a server is replaced', async () => {
    await cluster.servers[2].run(START_OVER);
    await prints(first, 'tribune members', /^server-3 .* failed/m);
    await reader.follow(stepsOf('servers'));
    await expectCluster();
    await prints(
      first,
      'tribune catalog nodes',
      new RegExp(await cluster.servers[2].run('head -c 8 /var/lib/tribune/node-id')),
    );
  });

  test('an invitation outlasts a rotation of the CA, and a client agent joins again after a forced one', async () => {
    await reader.type(first, 'tribune cluster invite create; tribune cluster ca rotate');
    const spare = await cluster.lab.add('web-2', '10.0.0.22');
    await spare.run(INSTALL);
    expect(await reader.type(spare, 'tribune cluster join')).toContain('web-2 is a client agent');
    await spare.run('systemctl stop tribune');
    await first.run('tribune cluster ca rotate -force');
    await prints(
      first,
      'grep -c BEGIN /var/lib/tribune/ca.pem; tribune cluster invite list',
      /^1\nThere are no invitations/,
    );
    await prints(first, 'tribune kv put color blue', /Success/);
    await reader.type(first, 'tribune cluster invite create');
    expect(await reader.type(web, 'tribune cluster join')).toContain("has the cluster's new CA");
    await expectCluster();
  });

  test('the servers are rebuilt from a snapshot, and the client agent returns without a restart', async () => {
    const agent = await web.property('MainPID');
    await first.run('tribune kv put color green; tribune cluster invite create; tribune snapshot save backup.snap');
    for (const server of cluster.servers) await server.run(START_OVER);
    await reader.follow(stepsOf('backup'));
    await expectCluster();
    for (const file of ['management.token', 'rebuilt.token']) {
      const token = (await first.run(`cat ${file}`)).trim();
      await prints(web, `tribune kv get -token=${token} color`, /^green$/m);
    }
    expect(await first.run('tribune cluster invite list | grep -c client')).toBe('1\n');
    expect(await web.property('MainPID')).toBe(agent);
  });

  test('a second datacenter is founded, and invites its own machines', async () => {
    [east, next] = [await cluster.lab.add('east-1', '10.0.0.31'), await cluster.lab.add('east-2', '10.0.0.32')];
    for (const host of [east, next]) await host.run(INSTALL);
    cluster.hosts.push(east);
    expect(await reader.follow(stepsOf('datacenters'))).toMatch(
      /east-1 is a server of dc2.*east-1\.dc2 .* alive.* client /s,
    );
    expect(await reader.type(next, 'tribune cluster join')).toContain('east-2 is a server of dc2');
    await prints(first, 'tribune catalog nodes -datacenter=dc2', /east-1.*east-2/s);
    await prints(next, `${DIG} east-1.node.consul`, /^10\.0\.0\.31$/m);
    await prints(web, `${DIG} east-2.node.dc2.consul`, /^10\.0\.0\.32$/m);
    await prints(next, `${DIG} web.service.dc1.consul`, /^10\.0\.0\.21$/m);
    await prints(first, `curl -s 'http://127.0.0.1:8500/v1/acl/replication?dc=dc2'`, /"Running":true/);
  });

  test('the second datacenter is rebuilt from its snapshot', async () => {
    const token = (await first.run('cat management.token')).trim();
    const step = (command) => `export CONSUL_HTTP_TOKEN=${token}\n${blocks.inline('backup', command)}`;
    await east.run(`export CONSUL_HTTP_TOKEN=${token}; tribune kv put color red; tribune snapshot save backup.snap`);
    for (const host of [east, next]) await host.run(START_OVER);
    await prints(first, 'tribune members -wan | grep dc2 | grep -c failed', /^2$/m);

    const [invite, join] = stepsOf('datacenters');
    const [invitation] = invitationsIn(await first.run(invite));
    const joinAs = (host, text) => host.run(`{\n${join}\n} <<< "$1"`, text);
    const release = (refusal) => /"(tribune acl token delete .*?)"/.exec(refusal)[1];
    await first.run(release(await joinAs(east, invitation).catch(String)));
    await joinAs(east, invitation);
    await east.run(step('tribune snapshot restore backup.snap'));
    const [, secret] = /agent = "(.*)"/.exec(await east.run('cat /etc/tribune.d/cluster.hcl'));
    const create = step('tribune acl token create -local -node-identity=NODE:dc2 -secret=SECRET');
    await east.run(create.replace('NODE', east.name).replace('SECRET', secret));
    const [forNext] = invitationsIn(await east.run(step('tribune cluster invite create -server')));
    await east.run(release(await joinAs(next, forNext).catch(String)));
    await joinAs(next, forNext);

    await prints(first, 'tribune kv get -datacenter=dc2 color', /^red$/m);
    await prints(first, 'tribune operator raft list-peers -datacenter=dc2', /east-1.*east-2/s);
    for (const host of [east, next]) {
      const id = await host.run('head -c 8 /var/lib/tribune/node-id');
      await prints(first, 'tribune catalog nodes -datacenter=dc2', new RegExp(id));
    }
    await prints(next, `${DIG} web.service.dc1.consul`, /^10\.0\.0\.21$/m);
    await first.run('tribune acl policy create -name=rebuilt');
    await prints(first, 'tribune acl policy list -datacenter=dc2', /rebuilt/);
  });
});

describe('a cluster that is set up by hand', () => {
  let cluster;
  afterAll(() => cluster?.lab.dispose());

  test('the guide ends with TLS, ACLs and an audit log', async () => {
    const { first, web } = (cluster = await bootWithReleases());
    await cluster.onAll(INSTALL);
    const [reader, scripts] = [new Reader(cluster), blocks.of('manual-setup')];
    const rolling = scripts.findIndex((script) => script.includes('audit.hcl'));
    await reader.follow(scripts.slice(0, rolling));
    await reader.follow(scripts.slice(rolling), () => cluster.healthy());
    expect(await web.run('curl -s -X PUT http://127.0.0.1:8500/v1/kv/color')).toContain('Permission denied');
    await prints(web, 'cat /var/log/tribune/audit.json', /\/v1\/kv\/color/);
    expect(await first.run('tribune info')).toMatch(/encrypted = true/);
    const https = '--cacert ca.pem --connect-to ::10.0.0.11: https://server.dc1.consul:8501/readyz';
    await prints(web, `curl -sS ${https}`, /^ready/);
  });
});
