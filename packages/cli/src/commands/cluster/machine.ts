import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nodeNameProblem } from '@tribune/acl';
import {
  ConfigError,
  findFiles,
  loadConfig,
  parseFlags,
  problemLine,
  readSource,
  valueAt,
  type AgentConfig,
} from '@tribune/config';
import type { InvitedRole } from '@tribune/model';
import { CommandError } from '../../errors/command-error';
import { text, type FlagValues } from '../../flags/flag';

/** Where the packages put things. */
export const PACKAGED = {
  configDir: '/etc/tribune.d',
  dataDir: '/var/lib/tribune',
  logDir: '/var/log/tribune',
} as const;
const CONFIG_FILE = 'cluster.hcl';

export const machineFlags = {
  'config-dir': text(
    `The directory of the agent's configuration. The default is ${PACKAGED.configDir}.`,
    PACKAGED.configDir,
    'path',
  ),
  'data-dir': text(`The agent's data directory. The default is its data_dir, or ${PACKAGED.dataDir}.`, '', 'path'),
  node: text("The node's name. The default is the first part of the host name, in lower case.", '', 'name'),
  bind: text("The address that other agents reach. The default is the machine's only private address.", '', 'address'),
};

/** These commands write them. If a file has one, the machine was set up by hand, probably for another cluster. */
const CLUSTER_KEYS = [
  ...['server', 'bootstrap', 'bootstrap_expect', 'retry_join', 'start_join', 'retry_join_wan', 'primary_datacenter'],
  ...['encrypt', 'cluster_ca', 'auto_config.enabled', 'auto_encrypt.tls', 'partition'],
  ...['acl.enabled', 'acl.default_policy', 'acl.tokens.agent', 'acl.tokens.initial_management'],
];

/** This machine, as the flags and its own configuration files describe it. */
export class Machine {
  readonly configDir: string;
  readonly configFile: string;
  readonly dataDir: string;
  readonly bind: string;
  private readonly files: readonly { readonly name: string; readonly tree: object }[];

  constructor(private readonly flags: FlagValues<typeof machineFlags>) {
    this.configDir = resolve(flags['config-dir']);
    this.configFile = join(this.configDir, CONFIG_FILE);
    const { sources, problems } = findFiles(this.paths, undefined);
    if (problems.length > 0) throw new CommandError(problems.map(problemLine).join('\n'));
    this.files = sources.flatMap((source) => {
      const reading = readSource(source);
      return 'tree' in reading ? [{ name: source.name, tree: reading.tree }] : [];
    });
    this.dataDir = resolve(this.choose('data_dir', flags['data-dir']) ?? PACKAGED.dataDir);
    this.bind = this.choose('bind_addr', flags.bind) ?? '';
  }

  get isConfigured(): boolean {
    return existsSync(this.configFile);
  }

  get logDir(): string {
    return this.dataDir === PACKAGED.dataDir ? PACKAGED.logDir : this.dataDir;
  }

  /** Also checks the present configuration for an agent with this role. */
  nodeName(role: InvitedRole): string {
    const { nodeName } = this.load(`server = ${role === 'server'}`);
    const node = this.choose('node_name', this.flags.node) ?? nodeName.split('.')[0]!.toLowerCase();
    const problem = nodeNameProblem(node);
    if (problem !== undefined)
      throw new CommandError(`Cannot use the name "${node}": ${problem}. Choose one with -node.`);
    return node;
  }

  /** Returns the wanted value, or without one that of the files. Throws if the files would override it. */
  choose(key: string, wanted: string): string | undefined {
    const file = this.files.findLast(({ tree }) => valueAt(tree, [key]) !== undefined);
    const value = file && String(valueAt(file.tree, [key]));
    const isSame = key === 'data_dir' ? resolve(value ?? '') === resolve(wanted) : value === wanted;
    if (file && wanted !== '' && !isSame)
      throw new CommandError(`${file.name} sets ${key} to "${value}", but it must be "${wanted}". Remove it there.`);
    return wanted || value;
  }

  refuseOtherCluster(): void {
    for (const { name, tree } of this.files) {
      const key = CLUSTER_KEYS.find((one) => valueAt(tree, one.split('.')) !== undefined);
      if (key !== undefined)
        throw new CommandError(
          `${name} sets ${key}, so this machine may belong to another cluster. If not, remove that setting.`,
        );
    }
  }

  /** Returns the agent's configuration, as it will be with this further text. Throws if the agent would refuse it. */
  load(further = ''): AgentConfig {
    const argv = [`-data-dir=${this.dataDir}`, ...(this.bind === '' ? [] : [`-bind=${this.bind}`])];
    try {
      return loadConfig({ ...parseFlags(argv), paths: this.paths, hcl: [further] });
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      const lines = error.detail.problems.map(problemLine).map((line) => line.replace(/^-hcl: /, ''));
      const lacksAddress = this.bind === '' && lines.some((line) => line.startsWith('advertise_addr:'));
      const hint = lacksAddress ? '\nChoose the address that other agents reach with -bind.' : '';
      throw new CommandError(["The agent's configuration would be invalid:", ...lines].join('\n  ') + hint);
    }
  }

  private get paths(): readonly string[] {
    return existsSync(this.configDir) ? [this.configDir] : [];
  }
}
