import { randomBytes, randomUUID } from 'node:crypto';
import { eventually, freshResolver, HttpClient, TRIBUNE } from '@tribune/testkit';
import { hasInterimRules, PREVIOUS, PREVIOUS_LEVEL } from '../../src/previous-release';
import { SERVICES, ServiceProcesses } from '../../src/service-processes';

const ROOT_TOKEN = randomUUID();
const HEADERS = { 'X-Consul-Token': ROOT_TOKEN };
const newKey = () => randomBytes(32).toString('base64');
const SETTINGS = `encrypt = "${newKey()}" pieces { token = "${randomUUID()}" }
  acl { enabled = true default_policy = "deny" enable_token_persistence = true
    tokens { initial_management = "${ROOT_TOKEN}" agent = "${ROOT_TOKEN}" } }`;
const HELD = `${SETTINGS} max_cluster_level = ${PREVIOUS_LEVEL}`;

/** The level can be held from 0.3.0 on. */
const since030 = PREVIOUS_LEVEL >= 6 && !hasInterimRules ? describe : describe.skip;

since030('a server whose components run apart, each with its own volume', () => {
  let processes;
  let http;
  let services;
  let keys;

  const send = async (line, body) => {
    const [method, path] = line.split(' ');
    const { status, text } = await http.send(method, `/v1${path}`, body && JSON.stringify(body), HEADERS);
    if (status !== 200) throw new Error(`${line}: ${status} ${text}`);
    return text === '' || JSON.parse(text);
  };
  // The neighbours of a replaced component reconnect within a moment, and each of these requests can be repeated.
  const insist = (line, body) => eventually(line, () => send(line, body));
  const announcedLevel = async () => Number((await insist('GET /agent/members'))[0].Tags.level);

  async function replace(names, launch) {
    for (const name of names) await processes.kill(name);
    for (const name of names) processes.start(name, launch);
    for (const name of names) await processes.ready(name);
  }

  /** Checks that nothing is lost, and adds a registration, a gossip key and a new token for DNS. */
  async function exercise() {
    const resolves = (name) =>
      eventually(`${name} resolves`, () =>
        freshResolver(`127.0.0.1:${processes.port(8600)}`, 2_000).resolve4(`${name}.service.consul`),
      );
    expect(Object.keys(await insist('GET /agent/services')).sort()).toEqual(services.toSorted());
    expect(Object.keys((await insist('GET /operator/keyring'))[0].Keys)).toEqual(expect.arrayContaining(keys));
    if (services.length > 0) await resolves(services.at(-1));
    const [Name, Key] = [`web-${services.length}`, newKey()];
    const Rules = `service "${Name}" { policy = "read" } node_prefix "" { policy = "read" }`;
    const { ID } = await eventually('a policy', () => send('PUT /acl/policy', { Name: `p${randomUUID()}`, Rules }));
    await insist('PUT /agent/token/dns', { Token: (await insist('PUT /acl/token', { Policies: [{ ID }] })).SecretID });
    await insist('PUT /agent/service/register', { Name });
    await insist('POST /operator/keyring', { Key });
    await insist('PUT /agent/reload');
    await resolves(Name);
    services.push(Name);
    keys.push(Key);
  }

  beforeEach(async () => {
    processes = await ServiceProcesses.create();
    http = new HttpClient(processes.port(8500));
    [services, keys] = [[], []];
    await replace(SERVICES, { program: PREVIOUS, volume: 'first', hcl: HELD });
    await exercise();
  });

  afterEach(async () => {
    http.close();
    await processes.dispose();
  });

  // Between them, the two orders put each component before and after each other one.
  test.each([[SERVICES], [SERVICES.toReversed()]])('is upgraded and rolled back in the order %j', async (order) => {
    for (const program of [TRIBUNE, PREVIOUS])
      for (const name of order) {
        await replace([name], { program, volume: 'first', hcl: HELD });
        await exercise();
      }
  });

  test('announces the level of its raft-core, not that of its gossip', async () => {
    await replace(['gossip'], { volume: 'first', hcl: SETTINGS });
    expect(await announcedLevel()).toBe(PREVIOUS_LEVEL);
    await replace(['raft-core'], { volume: 'first', hcl: SETTINGS });
    await eventually('the new level', async () => {
      const level = /^tribune_raft_core_cluster_level (\d+)/m.exec(
        (await http.send('GET', '/metrics', undefined, HEADERS)).text,
      );
      return Number(level?.[1]) >= 8 && (await announcedLevel()) === Number(level[1]);
    });
  });

  test('moves the volumes to the owner and back, as the guide says', async () => {
    const stateless = SERVICES.filter((name) => name !== 'raft-core');
    await replace(SERVICES, { volume: 'first', hcl: HELD });
    await eventually('no component needs its volume', async () =>
      (await send('GET /operator/components')).every(({ State, NeedsVolume }) => State === 'ready' && !NeedsVolume),
    );
    await replace(stateless, { volume: null, hcl: HELD });
    await exercise();
    const hcl = HELD.replace('pieces {', `pieces { owner = "127.0.0.1:${processes.port(8309)}"`);
    for (const name of SERVICES) await replace([name], { volume: name === 'raft-core' ? 'first' : null, hcl });
    await exercise();
    for (const program of [TRIBUNE, PREVIOUS]) {
      await replace(stateless, { program, volume: 'second', hcl: HELD });
      await replace(['raft-core'], { program, volume: 'first', hcl: HELD });
      await exercise();
    }
  });
});
