import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { secretName, type InvitationText } from '@tribune/acl';
import { pinOf } from '@tribune/authority/cluster';
import { askToJoin, type Applicant, type JoinAnswer } from '@tribune/enrolment/join';
import { CLUSTER_CA_FILE, type Welcome } from '@tribune/model';
import { certificatesIn, foregroundClock, sleep, systemRandom } from '@tribune/platform';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { configText } from './config-text';
import { firstInvitations, newSecret } from './first-invitations';
import { givenInvitation } from './given-invitation';
import { Machine, machineFlags } from './machine';
import { MachineFiles } from './machine-files';
import { startAgent } from './start-agent';

const PATIENCE_MS = 30_000;
/** After a rotation, the servers take some seconds to show the new CA. */
const ROTATION_MS = 10_000;
const RETRY_MS = 500;

export const clusterJoin = command({
  usage: 'cluster join [options] [INVITATION]',
  about: `  Makes this machine a server or a client agent of a cluster, as its invitation
  says. "tribune cluster init" and "tribune cluster invite create" print
  invitations.

  Without an argument, the command reads the invitation from standard input,
  which keeps it out of the shell's history. An argument that begins with "@"
  names a file.

      $ tribune cluster join
      $ tribune cluster join @clients.invitation

  The command verifies the servers, and writes cluster.hcl into the
  configuration directory. Under systemd, it starts the agent. After an
  interruption, run it again with the same invitation. On a member that has
  missed a change of the cluster's CA, it installs the new one.`,
  api: 'none',
  flags: machineFlags,
  async run({ flags, args, terminal }) {
    expectArguments(args, 1);
    const machine = new Machine(flags);
    const files = new MachineFiles(machine);
    await withContext('Failed to join the cluster', async () => {
      if (!machine.isConfigured) {
        machine.refuseOtherCluster();
        files.refuseOtherData();
      }
      const invitation = await givenInvitation(args[0], terminal);
      const joining = new Joining(machine, files, invitation, terminal);
      await (machine.isConfigured ? joining.resume() : joining.begin());
      const report = files.pending()?.report;
      if (report !== undefined) terminal.print(`\n${report}`);
      files.complete();
    });
    return 0;
  },
});

class Joining {
  constructor(
    private readonly machine: Machine,
    private readonly files: MachineFiles,
    private readonly invitation: InvitationText,
    private readonly terminal: Terminal,
  ) {}

  async begin(): Promise<void> {
    const { machine, files, terminal } = this;
    const node = machine.nodeName(this.invitation.role);
    const claim = this.savedClaim();
    const { welcome: given, authorities } = await this.ask({ node, claim, tokenHash: '' });
    machine.choose('datacenter', given.datacenter);
    const isFirst = given.agentToken === '';
    const welcome: Welcome = isFirst ? { ...given, agentToken: systemRandom.uuid() } : given;
    const config = configText(welcome, node, machine);
    const loaded = machine.load(config);
    const first = isFirst ? firstInvitations(loaded, welcome.ca!) : undefined;
    const founding = first && {
      managementToken: '',
      dnsToken: '',
      agentToken: welcome.agentToken,
      invitations: first.invitations,
    };
    if (first) files.savePending({ claim, report: first.report });
    await files.install(config, { ca: welcome.ca, authorities, founding });
    terminal.print(`${node} is ${welcome.role === 'server' ? 'a server' : 'a client agent'} of ${welcome.datacenter}.`);
    await startAgent(machine, terminal);
  }

  /** The machine has a configuration already, which changes only by further servers for a client agent with a new CA. */
  async resume(): Promise<void> {
    const { machine, files, invitation, terminal } = this;
    const { nodeName: node, mode, keys, joinLan } = machine.load();
    const caFile = join(machine.dataDir, CLUSTER_CA_FILE);
    if (!existsSync(caFile))
      throw new CommandError(
        `${caFile} is missing. If the agent's data is lost, delete ${machine.configFile} and join again.`,
      );
    if (mode !== invitation.role)
      throw new CommandError(`This machine is a ${mode} already, but the invitation is for a ${invitation.role}.`);
    if (certificatesIn(readFileSync(caFile, 'utf8')).some((one) => pinOf(one) === invitation.pin)) {
      terminal.print(`${node} has joined this cluster already.`);
      return startAgent(machine, terminal);
    }
    const tokenHash = secretName(keys.acl.tokens.agent);
    const { welcome, authorities } = await this.ask({ node, claim: this.savedClaim(), tokenHash });
    if (mode === 'client') await files.addServers(welcome.servers.filter((one) => !joinLan.addresses.includes(one)));
    files.trust({ ca: welcome.ca, authorities });
    terminal.print(`${node} has the cluster's new CA.`);
    await startAgent(machine, terminal, 'restart');
  }

  private savedClaim(): string {
    const claim = this.files.pending()?.claim ?? newSecret();
    this.files.savePending({ claim });
    return claim;
  }

  private async ask(applicant: Applicant): Promise<Extract<JoinAnswer, { kind: 'welcome' }>> {
    const startedMs = foregroundClock.monotonicMs();
    for (;;) {
      const failures: string[] = [];
      let patienceMs = ROTATION_MS;
      for (const address of this.invitation.servers) {
        const answer = await askToJoin(this.invitation, address, applicant);
        if (answer.kind === 'welcome') return answer;
        if (answer.kind === 'refused') throw new Error(answer.reason);
        if (answer.kind === 'unavailable') patienceMs = PATIENCE_MS;
        failures.push(`${address}: ${answer.reason}`);
      }
      if (foregroundClock.monotonicMs() - startedMs > patienceMs) throw new Error(failures.join('; '));
      this.terminal.showStatus?.(`Waiting for ${failures[0]}`);
      await sleep(foregroundClock, RETRY_MS);
      this.terminal.showStatus?.('');
    }
  }
}
