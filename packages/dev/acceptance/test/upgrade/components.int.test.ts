import { spawnSync } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { OLDEST_PEER } from '@tribune/model';
import { eventually, freshResolver, HttpClient, ROOT, TRIBUNE } from '@tribune/testkit';
import { PREVIOUS } from '../../src/previous-release';
import { SERVICES, ServiceProcesses } from '../../src/service-processes';

const ROOT_TOKEN = randomUUID();
const HEADERS = { 'X-Consul-Token': ROOT_TOKEN };
const newKey = () => randomBytes(32).toString('base64');
const SETTINGS = `encrypt = "${newKey()}" pieces { token = "${randomUUID()}" }
  max_cluster_level = ${OLDEST_PEER.level}
  acl { enabled = true default_policy = "deny" enable_token_persistence = true
    tokens { initial_management = "${ROOT_TOKEN}" agent = "${ROOT_TOKEN}" } }`;
const FIXED_PORTS = [8311, 8309, 8321, 8504, 8602];

describe('a server of the previous release whose components run apart', () => {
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
  });

  afterEach(async () => {
    http.close();
    await processes.dispose();
  });

  const withOwner = (program, name) => ({ program, volume: name === 'raft-core' ? 'own' : null, hcl: SETTINGS });

  async function replaceInTurn(order, program) {
    for (const name of order) {
      await replace([name], withOwner(program, name));
      await exercise();
    }
  }

  // Between them, the two orders put each component before and after each other one.
  test.each([[SERVICES], [SERVICES.toReversed()]])('is upgraded and rolled back in the order %j', async (order) => {
    for (const name of SERVICES) processes.start(name, withOwner(PREVIOUS, name));
    for (const name of SERVICES) await processes.ready(name);
    await exercise();
    for (const program of [TRIBUNE, PREVIOUS]) await replaceInTurn(order, program);
  });

  test('moves its volumes to the owner before the upgrade, as the guide says', async () => {
    const addresses = SERVICES.map(
      (name, at) => `${name} { address = "127.0.0.1:${processes.port(FIXED_PORTS[at])}" }`,
    );
    const fixed = `pieces { owner = "" ${addresses.join(' ')} }`;
    await replace(SERVICES, {
      program: PREVIOUS,
      volume: 'own',
      hcl: SETTINGS.replace('pieces {', fixed.slice(0, -1)),
    });
    await exercise();
    const check = [TRIBUNE, 'upgrade', 'check', `-http-addr=127.0.0.1:${processes.port(8500)}`, `-token=${ROOT_TOKEN}`];
    const { status, stdout } = spawnSync(process.execPath, [
      ...check,
      join(ROOT, 'deploy/processes'),
      `-hcl=server = true ${fixed}`,
      '-data-dir=d',
      '-bind=127.0.0.1',
    ]);
    expect([status, String(stdout)]).toEqual([2, expect.stringMatching(/pieces\.owner: replaces the fixed addresses/)]);
    await eventually('no component needs its volume', async () =>
      (await send('GET /operator/components')).every(({ State, NeedsVolume }) => State === 'ready' && !NeedsVolume),
    );
    for (const name of SERVICES) await processes.kill(name);
    for (const name of SERVICES) processes.start(name, withOwner(PREVIOUS, name));
    for (const name of SERVICES) await processes.ready(name);
    await exercise();
    await replaceInTurn(SERVICES, TRIBUNE);
  });
});
