import {
  createWriteStream,
  existsSync,
  chownSync,
  chmodSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { writeClusterCa, writeTrustedCertificates } from '@tribune/authority/cluster';
import { FOUNDING_FILE, FOUNDING_SNAPSHOT_FILE, type ClusterCa, type Founding } from '@tribune/model';
import { makeFolder, replacePrivateFile } from '@tribune/platform';
import { protectDirectory, renameFileSync, syncDirectory } from '@tribune/platform/system';
import { CommandError } from '../../errors/command-error';
import { withServers } from './config-text';
import type { Machine } from './machine';

/** What a command needs to continue after an interruption. Secret. */
export interface Pending {
  /** With it, `join` gets the same response again. */
  readonly claim?: string;
  readonly managementToken?: string;
  /** What the command prints at its end. */
  readonly report?: string;
}

export interface AgentData {
  /** A server's. A client agent gets only the `authorities`. */
  readonly ca?: ClusterCa | undefined;
  readonly authorities: readonly string[];
  readonly founding?: Founding | undefined;
  readonly snapshot?: AsyncIterable<Uint8Array> | undefined;
}

/** What these commands put into the data directory. Everything else there comes from an agent that has run. */
const OWN_DATA = /^(ca\.pem|cluster-ca\.json|founding\.)/;

/** The files that `cluster init` and `cluster join` write. The configuration comes last, so no agent starts with a part of them. */
export class MachineFiles {
  private readonly pendingFile: string;

  constructor(private readonly machine: Machine) {
    this.pendingFile = join(machine.configDir, 'cluster.pending');
  }

  pending(): Pending | undefined {
    return existsSync(this.pendingFile) ? (JSON.parse(readFileSync(this.pendingFile, 'utf8')) as Pending) : undefined;
  }

  /** Also makes sure that the directories can be written, before an invitation is used up. */
  savePending(pending: Pending): void {
    const { configDir, dataDir } = this.machine;
    const isNew = !existsSync(configDir);
    for (const directory of [configDir, dataDir]) {
      makeFolder(directory, 0o750);
      protectDirectory(directory);
    }
    const owner = this.otherOwner();
    // Otherwise the agent's user could not read its configuration.
    if (isNew && owner) chownSync(configDir, 0, owner.gid);
    replacePrivateFile(this.pendingFile, JSON.stringify(pending));
  }

  complete(): void {
    rmSync(this.pendingFile, { force: true });
  }

  refuseOtherData(): void {
    const { dataDir } = this.machine;
    const isOwn = (name: string): boolean =>
      name === 'lost+found' || (OWN_DATA.test(name) && existsSync(this.pendingFile));
    if (existsSync(dataDir) && !readdirSync(dataDir).every(isOwn))
      throw new CommandError(
        `${dataDir} is not empty, so it may hold the data of another cluster. To start over, stop the agent and delete everything in it.`,
      );
  }

  async install(config: string, { founding, snapshot, ...trust }: AgentData): Promise<void> {
    const { dataDir } = this.machine;
    this.asDataOwner(() => {
      for (const name of readdirSync(dataDir)) if (OWN_DATA.test(name)) rmSync(join(dataDir, name));
      if (founding) replacePrivateFile(join(dataDir, FOUNDING_FILE), JSON.stringify(founding));
    });
    if (snapshot) {
      const fd = this.asDataOwner(() => openSync(join(dataDir, FOUNDING_SNAPSHOT_FILE), 'wx', 0o600));
      await pipeline(snapshot, createWriteStream('', { fd, flush: true }));
    }
    this.trust(trust);
    this.makeLogDirectory();
    await this.writeConfig(config);
  }

  /** A client agent without a certificate cannot gossip yet, so it can ask only the servers of `retry_join` for one. */
  async addServers(servers: readonly string[]): Promise<void> {
    if (servers.length > 0) await this.writeConfig(withServers(readFileSync(this.machine.configFile, 'utf8'), servers));
  }

  /** A client agent's certificate from a former CA goes, too. */
  trust({ ca, authorities }: Pick<AgentData, 'ca' | 'authorities'>): void {
    const { dataDir } = this.machine;
    this.asDataOwner(() => {
      rmSync(join(dataDir, 'auto-encrypt.json'), { force: true });
      if (ca) writeClusterCa(dataDir, ca);
      else writeTrustedCertificates(dataDir, authorities);
    });
  }

  /** The agent's user could have put links there, through which root would write anywhere. */
  private asDataOwner<T>(work: () => T): T {
    const owner = this.otherOwner();
    if (!owner) return work();
    const gid = process.getegid!();
    process.setegid!(owner.gid);
    process.seteuid!(owner.uid);
    try {
      return work();
    } finally {
      process.seteuid!(0);
      process.setegid!(gid);
    }
  }

  /** The agent's user, if root runs this command for another one. */
  private otherOwner(): { readonly uid: number; readonly gid: number } | undefined {
    const { uid, gid } = statSync(this.machine.dataDir);
    return process.geteuid?.() === 0 && uid !== 0 ? { uid, gid } : undefined;
  }

  /** Without systemd, nothing else creates it. */
  private makeLogDirectory(): void {
    const { logDir } = this.machine;
    if (existsSync(logDir)) return;
    makeFolder(logDir, 0o750);
    const owner = this.otherOwner();
    if (owner) chownSync(logDir, owner.uid, owner.gid);
  }

  /** Another user's agent reads it through its group, and cannot change it. */
  private async writeConfig(config: string): Promise<void> {
    const { configDir, configFile } = this.machine;
    const temporary = `${configFile}.tmp`;
    // A new data directory is root's until systemd starts the agent.
    const { gid } = this.otherOwner() ?? statSync(configDir);
    rmSync(temporary, { force: true });
    writeFileSync(temporary, config, { flag: 'wx', mode: 0o600, flush: true });
    if (process.geteuid?.() === 0 && gid !== 0) {
      chownSync(temporary, 0, gid);
      chmodSync(temporary, 0o640);
    }
    renameFileSync(temporary, configFile);
    await syncDirectory(configDir);
  }
}
