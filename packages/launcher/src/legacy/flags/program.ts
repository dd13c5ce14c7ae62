import {
  loadConfig,
  parseFlags,
  planOf,
  type AgentConfig,
  type HostPort,
  type PieceName,
  type ProgramFlags,
} from '@tribune/config';
import {
  LOG_LEVELS,
  logJsonSpec,
  tlsSettingsOf,
  tlsSpecs,
  type Logger,
  type LogFields,
  type OptionSpec,
  FlagReader,
} from '@tribune/platform';
import type { Listening } from '../../composition/composition';

/** Every program has these flags. Each flag can also be set as `TRIBUNE_<NAME>` in the environment. */
export const commonSpecs = (adminPort: number) => ({
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: `127.0.0.1:${adminPort}` },
  'log-level': { help: LOG_LEVELS.join(', '), default: 'info' },
  'log-json': logJsonSpec,
  ...tlsSpecs,
});

type CommonFlag = keyof ReturnType<typeof commonSpecs>;

/** `gossip.js`, `raft-core.js`, …: one piece that is configured by flags and variables of its own (decision 0015). */
export interface Program<Name extends string = never> {
  readonly specs: Readonly<Record<Name | CommonFlag, OptionSpec>>;
  translate(read: FlagReader<Name | CommonFlag>, logger: Logger): Translation | Promise<Translation>;
  /** What it logs when it runs. Other programs learn its ports from it. */
  started(ports: ProgramPorts, config: AgentConfig): readonly [string, LogFields];
}

export interface ProgramPorts extends Listening {
  readonly admin: number;
}

/** What the flags of a program say, in the words of the agent's configuration. */
export interface Translation extends Omit<ProgramFlags, 'piece' | 'hasLocalTls'> {
  /** The agent that reloads and leaves; '' for none. */
  readonly controlAt?: string;
  /** What differs from the agent's defaults. */
  readonly settings: (defaults: AgentConfig) => Partial<AgentConfig>;
}

export interface ProgramSettings {
  /** That of an agent which has only this piece here. */
  readonly config: AgentConfig;
  readonly admin: HostPort;
  readonly controlAt: string;
}

/** Throws with all invalid flags. */
export async function settingsOf(
  piece: PieceName,
  program: Program,
  flags: Readonly<Record<CommonFlag, string>>,
  logger: Logger,
): Promise<ProgramSettings> {
  const read = new FlagReader(flags);
  const admin = read.address('admin-address');
  const { settings, controlAt = '', ...translated } = await program.translate(read, logger);
  read.finish();
  const defaults = loadConfig(parseFlags(['-server', '-node=program', '-bind=127.0.0.1', '-data-dir=.']));
  const tls = { ...defaults.tls, internalRpc: tlsSettingsOf(flags) };
  const base: AgentConfig = { ...defaults, certificateAuthority: undefined, leaveOnTerminate: false, tls };
  const hasLocalTls = flags['tls-local'] !== 'false';
  const pieces = planOf(defaults.keys, { flags: { ...translated, piece, hasLocalTls } });
  return { config: { ...base, ...settings(base), pieces }, admin, controlAt };
}
