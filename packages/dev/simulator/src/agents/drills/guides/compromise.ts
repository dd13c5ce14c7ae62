import { doesNotMatch, match, notStrictEqual, ok, strictEqual } from 'node:assert';
import type * as Files from 'node:fs';
import type * as X509 from '@tribune/formats/x509';
import type { SimAgent } from '../../agent';
import { TLS_DIRECTORY, type Cluster } from '../../cluster';
import { filesOf, type Drill } from '../drill';
import { DATA_DIR } from '../../settings';
import { expectNoAnonymousAccess } from './anonymous';
import { followChecklist, NEW_MACHINES, secretsOf, startApplication, withTokens } from './checklist';
import { secretIn, type Operator } from './operator';
import { sectionOf, type Step } from './steps';

const CA_FILE = `${TLS_DIRECTORY}/ca.pem`;
const ISSUED = `${DATA_DIR}/auto-encrypt.json`;

const operatorFilesOf = ({ applications }: Cluster): typeof Files => applications.require('node:fs');

/** Returns the changes that the old token has made. */
async function replaceToken(operator: Operator, old: string, handOut: (secret: string) => unknown): Promise<string> {
  const step = sectionOf('compromise', 'A token');
  const values = { ACCESSOR: await accessorFor(operator, old) };
  await handOut(secretIn(await operator.follow(step(1), values)));
  await operator.cluster.timeline.sleep(1_000);
  await operator.follow(step(2), values);
  for (const agent of operator.agents)
    strictEqual((await operator.cluster.clients.http(agent, { path: '/catalog/nodes', token: old })).status, 403);
  return operator.follow(step(3), values);
}

/** The accessor of a namespace's token is followed by the flag that selects that namespace. */
async function accessorFor({ cluster, agents }: Operator, token: string): Promise<string> {
  const { text } = await cluster.insist({ path: '/acl/token/self', token }, agents[0]);
  const { AccessorID, Namespace } = JSON.parse(text) as Record<string, string>;
  return `${AccessorID} -namespace=${Namespace}`;
}

async function replaceAgentTokens(operator: Operator, owners: readonly SimAgent[]): Promise<void> {
  for (const kind of ['agent', 'dns'])
    for (const old of new Set(owners.map((owner) => secretsOf(owner).acl.tokens[kind]!)))
      await replaceToken(operator, old, async (secret) => {
        for (const agent of operator.agents.filter((one) => secretsOf(one).acl.tokens[kind] === old))
          await operator.reload(agent, withTokens(agent, { [kind]: secret }));
      });
}

async function resetBootstrap(operator: Operator): Promise<void> {
  const server = operator.agents[0]!;
  const { printed } = await operator.cluster.command(server, 'acl bootstrap', '');
  filesOf(server).writeFileSync(`${DATA_DIR}/acl-bootstrap-reset`, /reset index: (\d+)/.exec(printed)![1]!);
  operator.token = secretIn(await operator.type('acl bootstrap'));
  ok(!server.hasPrinted(/own token was not replaced/), "the leader has kept the servers' token");
}

async function rotateAgentCa(operator: Operator, step: Step): Promise<void> {
  await operator.follow(step);
  const read = (name: string): string => operatorFilesOf(operator.cluster).readFileSync(name, 'utf8');
  const oldCa = operator.agents[0]!.files[CA_FILE]!;
  const stages: Record<string, string>[] = [
    { [CA_FILE]: `${oldCa}\n${read('consul-agent-ca.pem')}` },
    {
      [`${TLS_DIRECTORY}/server.pem`]: read('dc1-server-consul-0.pem'),
      [`${TLS_DIRECTORY}/server-key.pem`]: read('dc1-server-consul-0-key.pem'),
    },
    { [CA_FILE]: read('consul-agent-ca.pem') },
  ];
  for (const files of stages)
    for (const agent of operator.agents) {
      agent.files = { ...agent.files, ...files };
      await operator.reload(agent);
    }
  const { clientAgents } = operator.cluster;
  const trustsOldCa = (agent: SimAgent): boolean =>
    filesOf(agent).readFileSync(ISSUED, 'utf8').includes(JSON.stringify(oldCa.trim()).slice(1, -1));
  ok(clientAgents.every(trustsOldCa), 'the guide need not delete the issued certificates');
  for (const agent of clientAgents) filesOf(agent).rmSync(ISSUED);
  await operator.restartAll();
  ok(!clientAgents.some(trustsOldCa), 'a client agent still trusts the old CA');
}

async function rotateMeshRoot(operator: Operator, step: Step): Promise<void> {
  const { cluster, agents, token } = operator;
  const root = async (): Promise<string> => {
    const { text } = await cluster.insist({ path: '/connect/ca/roots', token }, agents[0]);
    return (JSON.parse(text) as { ActiveRootID: string }).ActiveRootID;
  };
  const before = await root();
  const { newPrivateKey } = cluster.applications.require<typeof X509>(require.resolve('@tribune/formats/x509'));
  const next = { Provider: 'consul', Config: { PrivateKey: newPrivateKey() } };
  operatorFilesOf(cluster).writeFileSync('next.json', JSON.stringify(next));
  await operator.follow(step);
  notStrictEqual(await root(), before);
}

async function remove(operator: Operator, lost: SimAgent, step: Step): Promise<void> {
  operator.agents = operator.agents.filter((agent) => agent !== lost);
  const [lan, wan, removal] = step.commands({ NODE: lost.name }) as [string, string, string];
  for (const line of lost.isServer ? [lan, wan] : [lan])
    await operator.cluster.until('its failure', async () => (await operator.type(line)).includes('failed'), 300_000);
  await operator.type(removal);
  await operator.untilHealthy(operator.agents[0]!);
}

async function addReplacement(operator: Operator, step: Step): Promise<void> {
  const { encrypt, acl } = secretsOf(operator.agents[0]!);
  const tokens = { ...acl.tokens, agent: await operator.issue('-node-identity replacement:dc1') };
  const server = operator.cluster.addServer('replacement', { encrypt, acl: { ...acl, tokens } });
  await operator.cluster.until('its vote', async () => /^replacement .* true/m.test(await operator.follow(step)));
  operator.agents.unshift(server);
  const addresses = operator.agents.filter(({ isServer }) => isServer).map(({ address }) => address);
  for (const agent of operator.agents) agent.configure({ retry_join: addresses });
}

/** The machine returns with its old secrets, and is no member. */
async function expectShutOut(operator: Operator, lost: SimAgent, token: string): Promise<void> {
  const { timeline, clients } = operator.cluster;
  lost.start();
  await timeline.sleep(20_000);
  ok(!lost.isServer || lost.hasPrinted(/handshake failed/), 'its certificate is still accepted');
  for (const line of ['members', 'operator raft list-peers'])
    doesNotMatch(await operator.type(line), new RegExp(lost.name));
  notStrictEqual((await clients.http(lost, { path: '/catalog/nodes', token })).status, 200);
}

async function recover(cluster: Cluster, choose: () => Promise<SimAgent>): Promise<void> {
  const step = sectionOf('compromise', 'A machine');
  const operator = await followChecklist(cluster);
  const application = await startApplication(operator, operator);
  const [lost, stolen] = [await choose(), application.token];
  // The requests that a server is handling when it is cut off fail.
  await (lost.isServer ? application.interrupt(async () => lost.machine.losePower()) : lost.machine.losePower());
  await remove(operator, lost, step(1));
  if (lost.isServer) {
    await addReplacement(operator, step(2));
    await rotateAgentCa(operator, step('   - With a CA of your own'));
    match(await operator.follow(step(4)), /builtin\/dns/);
    await replaceToken(operator, operator.token, (secret) => (operator.token = secret));
    await resetBootstrap(operator);
  }
  await replaceAgentTokens(operator, lost.isServer ? [lost, ...operator.agents] : [lost]);
  const changes = await replaceToken(operator, stolen, (secret) => {
    application.token = secret;
    return application.register();
  });
  match(changes, /web\/leader/);
  await operator.follow(step(5), { OLD: secretsOf(lost).encrypt });
  if (lost.isServer) {
    await rotateMeshRoot(operator, step(6));
    // New secrets in the configuration take a restart.
    await operator.restartAll();
  }
  await expectShutOut(operator, lost, stolen);
  await expectNoAnonymousAccess(operator);
  await application.finish();
}

/** After the guide's steps, no secret of a client agent's machine works, and the cluster does. */
export const compromisedClient: Drill = {
  cluster: NEW_MACHINES,
  run: (cluster) => recover(cluster, async () => cluster.clientAgents[1]!),
};

/** The same holds for the leader's machine. */
export const compromisedServer: Drill = {
  cluster: NEW_MACHINES,
  run: (cluster) => recover(cluster, () => cluster.leader()),
};
