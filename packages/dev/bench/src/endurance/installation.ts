import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createTenants, DATA_DIR, settingsOf, TOKENS } from '@tribune/simulator/real-agents';
import { createAuthority, installAuthorities, installServerCertificates } from './certificates';
import type { Fleet } from './fleet';
import { GUIDES } from './guides';
import { redirectionTo } from './host';
import type { Machine } from './machine';

const SHARED_SETTINGS = {
  retry_interval: '2s',
  // All applications run on one machine.
  limits: { http_max_conns_per_client: 2_000 },
};

/** Whatever the servers keep for a time is replaced often. No certificate can have a shorter life than an hour. */
const SERVER_SETTINGS = {
  external_checks: { enabled: true },
  raft_snapshot_threshold: 512,
  raft_trailing_logs: 512,
  journal: { retention: '5m' },
  connect: { ca_config: { leaf_cert_ttl: '1h' } },
  snapshot_agent: { token: TOKENS.operator, snapshot: { interval: '2m', retain: 3 } },
};

const CLIENT_SETTINGS = { stored_answers: { max_age: '10m' } };

/** The run fills a disk and deletes a data directory, so it refuses a machine that has ever had an agent. */
const EXPECT_UNUSED = `for path in ${DATA_DIR} /etc/tribune.d /etc/consul.d; do
  if [ -e $path ]; then echo "$path exists, but the run needs an unused machine"; exit 1; fi
done`;

/** Copies the Debian package and the executable from a directory to a machine, in place of those that it has. */
export async function download(machine: Machine, directory: string): Promise<void> {
  const names = readdirSync(directory).filter((name) => /^tribune(_.*_amd64\.deb|-.*-linux-x64)$/.test(name));
  await machine.run('rm -f tribune[-_]*');
  await machine.upload(names.map((name) => join(directory, name)));
}

async function configure({ agents }: Fleet, machine: Machine, encrypt: string): Promise<void> {
  const { isServer } = machine;
  const own = settingsOf(agents, agents.indexOf(machine));
  const ofRole = isServer ? SERVER_SETTINGS : CLIENT_SETTINGS;
  await machine.configure('agent.json', { ...own, ...SHARED_SETTINGS, ...ofRole, encrypt });
  await machine.run(
    `cp /usr/share/doc/tribune/examples/tls/${isServer ? 'server' : 'client'}.hcl /etc/tribune.d/tls.hcl`,
  );
}

/** Installs a release, and starts it with TLS, gossip encryption, default-deny ACLs and a token for each agent. */
export async function install(fleet: Fleet, directory: string): Promise<void> {
  const { agents, servers, clientAgents, first } = fleet;
  const onAll = (machines: readonly Machine[], script: string): Promise<unknown> =>
    Promise.all(machines.map((machine) => machine.run(script)));
  await onAll(agents, EXPECT_UNUSED);
  await onAll(agents, 'type curl jq openssl nft');
  await onAll(agents, redirectionTo(fleet.ownAddress));
  await Promise.all(agents.map((machine) => download(machine, directory)));
  await onAll(agents, GUIDES.installPackage);
  const key = await first.run('tribune keygen');
  for (const machine of agents) await configure(fleet, machine, key);
  await installAuthorities(fleet, [await createAuthority(fleet)]);
  await installServerCertificates(fleet);
  await onAll(servers, 'systemctl enable --now tribune');
  await createTenants(fleet);
  await onAll(clientAgents, 'systemctl enable --now tribune');
  await fleet.healthy();
}
