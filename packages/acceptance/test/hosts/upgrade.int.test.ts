// Each artifact is upgraded from each release and rolled back, by the guide, with an edited configuration file and without a terminal.
import { unexpected } from '../../src/lab/hosts/application';
import { ARTIFACTS, bootWithReleases, download, EARLIER_RELEASES, installation } from '../../src/lab/hosts/artifacts';
import { startInProductionShape } from '../../src/lab/hosts/production-shape';
import { ManualBlocks } from '../../src/manual-blocks';

const blocks = new ManualBlocks();
const step = (text) => blocks.claim('upgrade', text);
const CASES = Object.keys(ARTIFACTS).flatMap((name) => EARLIER_RELEASES.map((release) => [name, release]));

describe.each(CASES)('%s of %s', (name, release) => {
  const artifact = ARTIFACTS[name];
  const isFirst = release === '0.2.0';
  const cannotNotify = /RPM|executable/.test(name) && ['0.2.0', '0.3.0'].includes(release);
  let cluster, application, formerBuild;

  beforeAll(async () => {
    cluster = await bootWithReleases();
    await cluster.onAll(installation(artifact, release) + (cannotNotify ? step('Type=simple') : ''));
    await startInProductionShape(cluster);
    await cluster.onAll('sha256sum /etc/tribune.d/tribune.hcl > edited');
    application = await cluster.applicationOn(cluster.web);
    formerBuild = await buildOf(cluster.first);
  });
  afterAll(() => cluster?.lab.dispose());

  const buildOf = async (host) => (await host.request('GET', '/agent/version')).SHA;

  async function replace(host, target, before = '') {
    await host.run(download(target) + before + artifact.replace);
    if (host !== cluster.web) await host.run(step('autopilot/health'));
    await cluster.healthy();
    expect((await buildOf(host)) === formerBuild).toBe(target === release);
    await host.run('sha256sum --check edited; test -z "$(dpkg --audit)"');
    expect(await host.journal()).not.toMatch(/address already in use|code=dumped|Scheduled restart/);
  }

  /** Where systemd cannot hold the sockets, clients are refused for a moment, but get no wrong response. */
  const besidesRefusals = (failures) =>
    failures.filter((one) => !/Connection(Refused|Reset)|RemoteDisconnected|dns: Timeout/.test(one));

  test('is upgraded', async () => {
    const before = cannotNotify ? step('rm /etc/systemd') : '';
    const failures = await application.during(async () => {
      for (const server of await cluster.followersFirst()) {
        const isLeader = server === (await cluster.followersFirst()).at(-1);
        if (isFirst && isLeader) await server.run('tribune operator raft transfer-leader');
        await replace(server, 'current', before + step('max_cluster_level'));
      }
    });
    expect(unexpected(failures)).toEqual([]);
    const ofClient = await application.during(() => replace(cluster.web, 'current', before));
    expect(isFirst || cannotNotify ? besidesRefusals(ofClient) : ofClient).toEqual([]);
    for (const host of cluster.hosts) expect(await host.property('Type')).toBe('notify');
  });

  test('is rolled back', async () => {
    const before = cannotNotify ? step('Type=simple') : '';
    const ofClient = await application.during(() =>
      replace(cluster.web, release, (isFirst ? step('leave_on_terminate') : '') + before),
    );
    expect(besidesRefusals(ofClient)).toEqual([]);
    const failures = await application.during(async () => {
      for (const server of await cluster.followersFirst())
        await replace(server, release, before + step('rm /etc/tribune.d'));
    });
    expect(unexpected(failures)).toEqual([]);
  });
});
