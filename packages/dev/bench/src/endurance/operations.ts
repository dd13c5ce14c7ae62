import { strict as assert } from 'node:assert';
import { X509Certificate } from 'node:crypto';
import { DATA_DIR, TOKENS } from '@tribune/simulator/real-agents';
import { createAuthority, installAuthorities, installServerCertificates } from './certificates';
import type { Fleet } from './fleet';
import { GUIDES } from './guides';
import { download } from './installation';
import type { Ledger } from './ledger';
import type { Machine } from './machine';

/** An operation is an operator's work on the running cluster. It throws unless it has had its effect. */
export interface Operation {
  readonly name: string;
  /** Requests may fail meanwhile. The applications must not notice any other operation. */
  readonly isDisruptive?: boolean;
  perform(fleet: Fleet, ledger: Ledger): Promise<void>;
}

const LEVEL = 'tribune_raft_core_cluster_level';
const FULL_DISK_MS = 20_000;
const UNDONE_MS = 5_000;

async function reload(machines: readonly Machine[]): Promise<void> {
  for (const machine of machines) await machine.run(GUIDES.reload);
}

export const upgradeTo = (directory: string): Operation => ({
  name: 'upgrade',
  isDisruptive: true,
  async perform(fleet) {
    const { agents, servers, clientAgents, first } = fleet;
    const buildOf = async (machine: Machine): Promise<string> =>
      (await fleet.json<{ SHA: string }>(machine, 'GET /agent/version')).SHA;
    const [leader, formerBuild, formerLevel] = [
      await fleet.leader(),
      await buildOf(first),
      await fleet.metric(first, LEVEL),
    ];
    for (const machine of agents) await download(machine, directory);
    for (const machine of [first, clientAgents[0]!])
      await machine.run(`tribune() { ./tribune-*-linux-x64 "$@"; }; ${GUIDES.checkUpgrade}`);
    for (const server of [...servers.filter((one) => one !== leader), leader])
      await server.run(GUIDES.holdLevel + GUIDES.installPackage + GUIDES.awaitServers);
    for (const machine of clientAgents) await machine.run(GUIDES.installPackage);
    for (const machine of agents)
      assert.notEqual(await buildOf(machine), formerBuild, `${machine.name} runs the former build`);
    assert.equal(await fleet.metric(first, LEVEL), formerLevel, 'the cluster level was not held');
    for (const server of servers) await server.run(GUIDES.releaseLevel + GUIDES.reload);
  },
});

const rotateGossipKey: Operation = {
  name: 'gossip key',
  async perform(fleet) {
    const keys = async (): Promise<string[]> => {
      const rings = await fleet.json<{ Keys: object }[]>(fleet.first, 'GET /operator/keyring');
      return [...new Set(rings.flatMap(({ Keys }) => Object.keys(Keys)))];
    };
    const [old] = await keys();
    await fleet.first.run(`${GUIDES.rotateGossipKey}tribune keyring -remove='${old}'`);
    const [key, ...others] = await keys();
    assert(key !== old && others.length === 0, 'the old gossip key is still installed');
    for (const machine of fleet.agents) await machine.run(`sed -i 's|${old}|${key}|' /etc/tribune.d/agent.json`);
  },
};

async function replaceServerCertificates(fleet: Fleet): Promise<void> {
  await installServerCertificates(fleet);
  await reload(fleet.servers);
  const presented = 'openssl s_client -connect 127.0.0.1:8501 < /dev/null | openssl x509';
  for (const server of fleet.servers) await server.run(`diff <(${presented}) /etc/tribune.d/tls/server.pem`);
}

const rotateCertificates: Operation = { name: 'certificates', perform: replaceServerCertificates };

const rotateAgentAuthority: Operation = {
  name: 'agent CA',
  async perform(fleet) {
    const trust = (...certificates: readonly string[]): Promise<void> =>
      installAuthorities(fleet, certificates).then(() => reload(fleet.agents));
    const old = await fleet.first.run('cat consul-agent-ca.pem');
    const next = await createAuthority(fleet);
    await trust(old, next);
    await replaceServerCertificates(fleet);
    await trust(next);
  },
};

/** Services get new certificates at once. The client agents, whose certificates this CA also signs, renew theirs when they are due. */
const rotateMeshAuthority: Operation = {
  name: 'mesh CA',
  async perform(fleet) {
    const issuerAt = async (agent: Machine): Promise<string> => {
      const { CertPEM } = await fleet.json<{ CertPEM: string }>(agent, 'GET /agent/connect/ca/leaf/rotation');
      return new X509Certificate(CertPEM).issuer;
    };
    const before = await Promise.all(fleet.clientAgents.map(issuerAt));
    await fleet.first.run(GUIDES.rotateRoot);
    for (const agent of fleet.clientAgents)
      await fleet.waitFor(`a new certificate at ${agent.name}`, async () => !before.includes(await issuerAt(agent)));
  },
};

/** The leader's disk becomes nearly full, and then full. */
const fillDisk: Operation = {
  name: 'full disk',
  isDisruptive: true,
  async perform(fleet) {
    const leader = await fleet.leader();
    const filler = `${DATA_DIR}/filler`;
    try {
      await leader.run(`fallocate --length $(($(df -m --output=avail ${DATA_DIR} | tail -1) - 16))M ${filler}`);
      await fleet.waitFor('another leader', async () => (await fleet.leader()) !== leader);
      await leader.run(`head --bytes=64M /dev/zero >> ${filler} || true`);
      await fleet.timeline.sleep(FULL_DISK_MS);
    } finally {
      await leader.run(`rm -f ${filler}; systemctl start tribune`);
    }
  },
};

/** The leader dies and loses its disk. Its replacement has the same name and address. */
const replaceServer: Operation = {
  name: 'new server',
  isDisruptive: true,
  async perform(fleet) {
    const server = await fleet.leader();
    await server.run(
      `systemctl kill --signal=KILL tribune; systemctl stop tribune; find ${DATA_DIR} -mindepth 1 -delete`,
    );
    await fleet.insist({
      method: 'PUT',
      path: '/catalog/deregister',
      body: { Node: server.name },
      token: TOKENS.operator,
    });
    const id = await server.run(`systemctl start tribune; cat ${DATA_DIR}/node-id`);
    await fleet.waitFor('the vote of the new server', async () => {
      const { Servers } = await fleet.json<{ Servers: { ID: string; Voter: boolean }[] }>(
        server,
        'GET /operator/raft/configuration',
      );
      return Servers.length === fleet.servers.length && Servers.some(({ ID, Voter }) => ID === id && Voter);
    });
    await fleet.waitFor('the node of the new server', async () =>
      (await fleet.ask(server, `GET /catalog/node/${server.name}`)).text.includes(id),
    );
  },
};

const restoreBackup: Operation = {
  name: 'restore',
  isDisruptive: true,
  perform: (fleet, ledger) =>
    ledger.withoutWrites(async () => {
      const machine = fleet.clientAgents[0]!;
      await machine.run(GUIDES.saveBackup);
      await fleet.json(machine, 'PUT /kv/after-the-backup');
      await fleet.timeline.sleep(UNDONE_MS);
      await machine.run(GUIDES.restoreBackup);
      assert.equal(
        (await fleet.ask(machine, 'GET /kv/after-the-backup')).status,
        404,
        'the restore has kept a later key',
      );
    }),
};

/** The rotations come before the faults, whose new connections then prove the new keys, and again after them. */
export const ROUND: readonly Operation[] = [
  ...[rotateGossipKey, rotateAgentAuthority, rotateMeshAuthority],
  ...[fillDisk, replaceServer, restoreBackup],
  ...[rotateMeshAuthority, rotateGossipKey, rotateCertificates],
];
