// Each artifact is upgraded from the previous release and rolled back, by the guide, with an edited configuration file and without a terminal.
import { expectEarlierCommands } from '../../src/lab/earlier-commands';
import { unexpected } from '../../src/lab/hosts/application';
import { ARTIFACTS, bootWithReleases, download, EARLIER_RELEASES, installation } from '../../src/lab/hosts/artifacts';
import { startInProductionShape } from '../../src/lab/hosts/production-shape';
import { ManualBlocks } from '../../src/manual-blocks';

const blocks = new ManualBlocks();
const step = (text) => blocks.claim('upgrade', text);
const ROLES = ['a server', 'a server', 'a server', 'a client agent', 'a client agent'];
const ADD_LINKS = {
  'the Debian package': 'apt-get install --yes ./tribune-consul_*.deb',
  'the RPM': 'dnf install ./tribune-consul-*.rpm',
};

const buildOf = async (host) => (await host.request('GET', '/agent/version')).SHA;

/** Where systemd cannot hold the sockets, clients are refused for a moment, but get no wrong response. */
const besidesRefusals = (failures) =>
  failures.filter((one) => !/Connection(Refused|Reset)|RemoteDisconnected/.test(one));

// Each host of a cluster has another artifact. The tests run in this order.
describe.each(EARLIER_RELEASES)('%s', (release) => {
  const names = Object.keys(ARTIFACTS);
  const members = ROLES.map((role, place) => ({
    name: names[place % names.length],
    role,
    place,
    isServer: role === 'a server',
  }));
  const applications = new Map();
  let cluster, formerBuild;

  beforeAll(async () => {
    cluster = await bootWithReleases();
    cluster.hosts.push(await cluster.lab.add('web-2', '10.0.0.22'));
    for (const { name, place } of members) await cluster.hosts[place].run(installation(ARTIFACTS[name], release));
    await startInProductionShape(cluster);
    await cluster.onAll('sha256sum /etc/tribune.d/tribune.hcl > edited');
    for (const client of cluster.clients) applications.set(client, await cluster.applicationOn(client));
    formerBuild = await buildOf(cluster.first);
  });
  afterAll(() => cluster?.lab.dispose());

  /** Types the steps that apply, installs the other version, and returns the failed requests of an application. */
  async function replace({ name, place, isServer }, target, steps) {
    const host = cluster.hosts[place];
    const failures = await applications.get(isServer ? cluster.web : host).during(async () => {
      await host.run(download(target) + steps.filter(Boolean).join('') + ARTIFACTS[name].replace);
      if (isServer) await host.run(step('autopilot/health'));
      await cluster.healthy();
    }, [['health'], ['write'], ['dns', 8600, isServer ? 1 : 12]]);
    expect((await buildOf(host)) === formerBuild).toBe(target === release);
    await host.run('sha256sum --check edited; test -z "$(dpkg --audit)"');
    expect(await host.journal()).not.toMatch(/address already in use|code=dumped|Scheduled restart/);
    return failures;
  }

  test.each(members)('$name is upgraded on $role', async (member) => {
    const { place, isServer } = member;
    const failures = await replace(member, 'current', [isServer && step('max_cluster_level')]);
    expect(isServer ? unexpected(failures) : failures).toEqual([]);
    expect(await cluster.hosts[place].property('Type')).toBe('notify');
    if (member.name in ADD_LINKS) await cluster.hosts[place].run(ADD_LINKS[member.name]);
  });

  test('the commands of that release work with the upgraded cluster', async () => {
    await cluster.web.run(`mkdir /opt/earlier; tar -xzf /mnt/${release}/tribune-*-linux-x64.tar.gz -C /opt/earlier`);
    await expectEarlierCommands(cluster.web, '/opt/earlier/*/bin/tribune', release);
  });

  test.each(members.toReversed())('$name is rolled back on $role', async (member) => {
    const { isServer } = member;
    const failures = await replace(member, release, [isServer && step('rm /etc/tribune.d')]);
    expect(isServer ? unexpected(failures) : besidesRefusals(failures)).toEqual([]);
    if (member.name in ADD_LINKS)
      expect(await cluster.hosts[member.place].run('consul version')).toContain(`Tribune v${release}`);
  });
});
