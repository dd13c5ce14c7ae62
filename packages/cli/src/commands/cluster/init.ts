import { lstatSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { newClusterCa } from '@tribune/authority/cluster';
import { trustedCertificates, type Welcome } from '@tribune/model';
import { systemClock, systemRandom } from '@tribune/platform';
import { protectDirectory } from '@tribune/platform/system';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { text, type FlagValues } from '../../flags/flag';
import { command } from '../command';
import { withSnapshotOf } from '../snapshot';
import { identityFlags } from '../snapshots/encryption-flags';
import { configText } from './config-text';
import { firstInvitations } from './first-invitations';
import { Machine, machineFlags } from './machine';
import { MachineFiles } from './machine-files';
import { readBackup, type Backup } from './rebuild';
import { startAgent } from './start-agent';

const GOSSIP_KEY_BYTES = 32;

const initFlags = {
  ...machineFlags,
  ...identityFlags,
  datacenter: text("The datacenter's name. The default is dc1, or that of the snapshot.", '', 'name'),
  snapshot: text(
    'Rebuild a lost cluster from this snapshot, or from the newest one in this directory or bucket.',
    '',
    'path',
  ),
  'token-sink-file': text(
    'The new file for the management token. The default is management.token.',
    'management.token',
    'path',
  ),
};

export const clusterInit = command({
  usage: 'cluster init [options]',
  about: `  Founds a cluster with this machine as its first server. The cluster has
  verified TLS, a gossip key, ACLs that deny by default, an audit log and hourly
  snapshots.

  The command writes cluster.hcl into the configuration directory, and the
  management token into a file that only you can read. Under systemd, it starts
  the agent. It then prints invitations for "tribune cluster join".

      $ tribune cluster init

  It never changes an existing cluster. After an interruption, run it again.`,
  api: 'none',
  flags: initFlags,
  async run({ flags, args, terminal }) {
    expectArguments(args);
    const machine = new Machine(flags);
    const files = new MachineFiles(machine);
    await withContext('Failed to found the cluster', async () => {
      if (machine.isConfigured && files.pending()?.managementToken === undefined)
        throw new CommandError(`This machine already belongs to a cluster: see ${machine.configFile}.`);
      if (!machine.isConfigured) {
        machine.refuseOtherCluster();
        files.refuseOtherData();
        const prepare = (backup?: Backup): Promise<void> => found(machine, files, flags, backup);
        if (flags.snapshot === '') await prepare();
        else await withSnapshotOf([flags.snapshot], flags.identity, terminal, (file) => readBackup(file).then(prepare));
      }
      await startAgent(machine, terminal);
      terminal.print(`\n${files.pending()!.report}`);
      files.complete();
    });
    return 0;
  },
});

async function found(
  machine: Machine,
  files: MachineFiles,
  flags: FlagValues<typeof initFlags>,
  backup?: Backup,
): Promise<void> {
  const node = machine.nodeName('server');
  const datacenter = (
    machine.choose('datacenter', flags.datacenter || (backup?.datacenter ?? '')) ?? 'dc1'
  ).toLowerCase();
  const gossipKey = Buffer.from(systemRandom.bytes(GOSSIP_KEY_BYTES)).toString('base64');
  const ca = backup?.ca ?? (await newClusterCa(gossipKey, { clock: systemClock, random: systemRandom }));
  const welcome: Welcome = {
    ...{ role: 'server', datacenter, primaryDatacenter: datacenter, domain: machine.choose('domain', '') ?? 'consul' },
    ...{ servers: [], primaryServers: [], serverPort: 0, gossipKey: ca.gossipKey || gossipKey },
    ...{ agentToken: systemRandom.uuid(), dnsToken: systemRandom.uuid(), replicationToken: '' },
  };
  const config = configText(welcome, node, machine);
  const { invitations, report } = firstInvitations(machine.load(config), ca);
  const managementToken = files.pending()?.managementToken ?? systemRandom.uuid();
  const tokenFile = resolve(flags['token-sink-file']);
  if (!canReplace(tokenFile, managementToken))
    throw new CommandError(`${tokenFile} exists already. Move it away, or name another file with -token-sink-file.`);
  files.savePending({ managementToken, report: `${tokenReport(tokenFile)}\n\n${report}` });
  saveToken(tokenFile, managementToken);
  const founding = { managementToken, agentToken: welcome.agentToken, dnsToken: welcome.dnsToken, invitations };
  await files.install(config, { ca, authorities: trustedCertificates(ca), founding, snapshot: backup?.read() });
}

/** An interrupted run leaves a file that is empty or has the secret. A device or a link can look the same when it is read. */
function canReplace(path: string, secret: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return !stats || (stats.isFile() && ['', secret].includes(readFileSync(path, 'utf8').trim()));
}

/** The file is always created anew, so that it has neither another owner nor another mode. */
function saveToken(path: string, secret: string): void {
  rmSync(path, { force: true });
  writeFileSync(path, `${secret}\n`, { flag: 'wx', mode: 0o600, flush: true });
  protectDirectory(path);
}

const tokenReport = (
  path: string,
): string => `The management token may do everything. Keep a copy in a safe place. To use it:

    export CONSUL_HTTP_TOKEN_FILE=${path}`;
