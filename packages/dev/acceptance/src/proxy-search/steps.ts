import { generateKeyPairSync } from 'node:crypto';
import { rmSync } from 'node:fs';
import { type AgentProcess, AS_OPERATOR, eventually, TOKENS } from '@tribune/testkit';
import {
  allSettle,
  callsSucceed,
  equalsFresh,
  intentionsArrive,
  PATIENTLY,
  RECOVERY_MS,
  rejectionsAre,
  restart,
  type Scene,
} from './checks';
import { ask } from './clusters';
import type { EnvoyProcess } from './envoy-process';

/** What the search does to the mesh. After each step, it starts the agents that are down, and expects all calls to succeed. */
export const STEPS: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  async entries(scene) {
    const { changes, topology } = scene;
    for (let count = 0; count < 4; count++) {
      await changes.valid();
      await changes.upstream();
      await intentionsArrive(scene);
    }
    await equalsFresh(scene, changes.pick(topology.proxies));
  },

  async defaults(scene) {
    const { changes, topology } = scene;
    // This entry concerns every listener and cluster.
    for (const route of topology.routes) route.excuse();
    const Config = { xds_fetch_timeout_ms: changes.pick([14_000, 15_000, 16_000]) };
    await topology.entry('proxy-defaults', 'global', { Config });
    await allSettle(scene);
    await equalsFresh(scene, changes.pick(topology.proxies));
  },

  async rejection(scene) {
    const { changes, topology } = scene;
    await changes.invalid();
    await rejectionsAre(scene, 'listed');
    for (const name of ['db', 'exit']) await restart(scene, topology.proxy(name));
    for (const name of ['web', 'front', 'door', 'mesh-dc1'])
      if (changes.pick([true, false])) await restart(scene, topology.proxy(name));
    await intentionsArrive(scene);
    await callsSucceed(scene);
    await changes.repair();
    await rejectionsAre(scene, 'gone');
    await equalsFresh(scene, proxyAtClient(scene));
  },

  async agent(scene) {
    await stop(scene, scene.clusters.client);
    await scene.changes.resolver();
  },

  servers: restartServers,

  async 'remote-outage'(scene) {
    const { clusters, changes, topology } = scene;
    await stop(scene, clusters.secondary, clusters.peer);
    await restart(scene, topology.proxy(changes.pick(['web', 'mesh-dc1'])));
    await callsSucceed(scene);
    await restartServers(scene);
    await intentionsArrive(scene);
    await equalsFresh(scene, topology.proxy(changes.pick(['web', 'mesh-dc1'])));
  },

  outage: (scene) => restartWithout(scene, scene.clusters.servers),

  'lost-quorum'(scene) {
    const survivor = scene.changes.pick(scene.clusters.servers);
    return restartWithout(
      scene,
      scene.clusters.servers.filter((server) => server !== survivor),
    );
  },

  rotation: rotateRoot,

  async restore(scene) {
    const backup = await save(scene);
    await scene.changes.valid();
    await scene.changes.resolver();
    await ask(scene.clusters.primary, 'PUT /snapshot', backup);
    await equalsFresh(scene, proxyAtClient(scene));
  },

  /** The restore keeps the new root, so no call may fail. */
  async 'restore-after-rotation'(scene) {
    const backup = await save(scene);
    await rotateRoot(scene);
    await ask(scene.clusters.primary, 'PUT /snapshot', backup);
    await allSettle(scene);
  },

  async rebuild(scene) {
    const { clusters } = scene;
    const [backup, proxy] = [await save(scene), proxyAtClient(scene)];
    const running = await proxy.settled();
    await stop(scene, ...clusters.servers);
    for (const { dataFolder } of clusters.servers) rmSync(dataFolder, { recursive: true });
    await Promise.all(clusters.servers.map((server) => server.start().accepts(TOKENS.operator)));
    try {
      await ask(clusters.primary, `PUT /agent/join/127.0.0.1:${clusters.client.ports.serf_lan}`);
      await equalsFresh({ ...scene, awaitsRestore: true }, proxy, running);
    } finally {
      await ask(clusters.primary, 'PUT /snapshot', backup);
    }
    await ask(clusters.primary, `PUT /agent/join/127.0.0.1:${clusters.secondary.ports.serf_wan}?wan=1`);
    await intentionsArrive(scene);
  },
};

const proxyAtClient = ({ changes, topology, clusters }: Scene): EnvoyProcess =>
  changes.pick(topology.proxies.filter(({ options }) => options.agent === clusters.client));

async function stop({ changes, print }: Scene, ...agents: readonly AgentProcess[]): Promise<void> {
  const signal = changes.pick(['SIGTERM', 'SIGKILL'] as const);
  print(`  ${signal} for ${agents.map(({ name }) => name).join(', ')}`);
  await Promise.all(agents.map((agent) => agent.process.stop(signal)));
}

async function restartServers(scene: Scene): Promise<void> {
  for (const server of scene.clusters.servers) {
    await stop(scene, server);
    await scene.changes.valid();
    await server.revive();
  }
}

async function restartWithout(scene: Scene, servers: readonly AgentProcess[]): Promise<void> {
  const proxy = proxyAtClient(scene);
  const running = await proxy.settled();
  await stop(scene, ...servers);
  await equalsFresh(scene, proxy, running);
  await callsSucceed(scene);
  await scene.clusters.revive();
  await intentionsArrive(scene);
}

function save({ clusters }: Scene): Promise<Buffer> {
  const download = async (): Promise<Buffer | false> => {
    const response = await fetch(`http://127.0.0.1:${clusters.primary.ports.http}/v1/snapshot`, {
      headers: AS_OPERATOR,
    });
    return response.ok && Buffer.from(await response.arrayBuffer());
  };
  return eventually('a backup', download, PATIENTLY);
}

function rotateRoot(scene: Scene): Promise<void> {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const Config = { PrivateKey: privateKey.export({ type: 'sec1', format: 'pem' }) };
  return renewedAfter(scene, () =>
    ask(scene.clusters.primary, 'PUT /connect/ca/configuration', { Provider: 'consul', Config }),
  );
}

/** Waits until the proxies of both datacenters have replaced their certificates. */
async function renewedAfter({ topology, clusters }: Scene, change: () => Promise<void>): Promise<void> {
  const proxies = topology.proxies.filter(({ options }) => options.agent !== clusters.peer);
  const serials = async (): Promise<readonly string[]> => (await Promise.all(proxies.map(serialsOf))).flat();
  let left = await serials();
  await change();
  const areNew = async (): Promise<boolean> =>
    (left = (await serials()).filter((one) => left.includes(one))).length === 0;
  await eventually('new certificates', areNew, {
    ...PATIENTLY,
    timeoutMs: 2 * RECOVERY_MS,
    details: () => left.join(),
  });
}

async function serialsOf(proxy: EnvoyProcess): Promise<readonly string[]> {
  const { certificates } = JSON.parse(await proxy.admin('/certs')) as {
    readonly certificates: readonly { readonly cert_chain: readonly { readonly serial_number: string }[] }[];
  };
  return [...new Set(certificates.flatMap((one) => one.cert_chain).map((one) => `${proxy.name} ${one.serial_number}`))];
}
