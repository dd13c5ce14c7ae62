import {
  loadConfig,
  parseFlags,
  PIECES,
  type AgentConfig,
  type HostPort,
  type PieceName,
  type ProgramConfig,
} from '@tribune/config';
import {
  OptionsError,
  tlsSettingsOf,
  type Logger,
  type LogFields,
  type OptionSpec,
  type tlsSpecs,
} from '@tribune/platform';
import type { Listening } from '../composition/composition';

type CommonFlag = keyof typeof tlsSpecs | 'log-level' | 'log-json';
export type ProgramFlags<Name extends string = never> = Readonly<Record<Name | CommonFlag, string>>;

/** `gossip.js`, `raft-core.js`, …: one piece that is configured by flags and variables of its own (decision 0015). */
export interface Program<Name extends string = never> {
  readonly specs: Readonly<Record<Name | CommonFlag, OptionSpec>>;
  /** Throws with all invalid flags. */
  translate(flags: ProgramFlags<Name>, logger: Logger): Translation | Promise<Translation>;
  /** What it logs when it runs. Other programs learn its ports from it. */
  started(ports: ProgramPorts, config: AgentConfig): readonly [string, LogFields];
}

export interface ProgramPorts extends Listening {
  readonly admin: number;
}

/** What the flags of a program say, in the words of the agent's configuration. */
export interface Translation {
  readonly admin: HostPort;
  /** The addresses of the pieces that it uses; '' for none. */
  readonly neighbours?: Partial<Record<PieceName, string>>;
  /** With access control: what gives it all permissions. */
  readonly token?: string;
  readonly program: Partial<ProgramConfig>;
  /** What differs from the agent's defaults. */
  readonly settings?: (defaults: AgentConfig) => Partial<AgentConfig>;
}

/** The configuration of an agent that has only this piece here. */
export function configOf(name: PieceName, flags: ProgramFlags, translation: Translation): AgentConfig {
  const defaults = loadConfig(parseFlags(['-server', '-node=program', '-bind=127.0.0.1', '-data-dir=.']));
  const base: AgentConfig = {
    ...defaults,
    ...{ dataDir: '', certificateAuthority: undefined, leaveOnTerminate: false },
    tls: { ...defaults.tls, internalRpc: tlsSettingsOf(flags) },
  };
  const neighbours = Object.entries(translation.neighbours ?? {}).filter(([, address]) => address !== '');
  const hasLocalTls = flags['tls-local'] !== 'false';
  return {
    ...base,
    ...translation.settings?.(base),
    pieces: {
      ...defaults.pieces,
      here: [name],
      all: PIECES.filter((one) => one === name || neighbours.some(([other]) => other === one)),
      addresses: { ...defaults.pieces.addresses, ...Object.fromEntries(neighbours) },
      token: translation.token ?? '',
      program: { options: {}, listensAt: '', proxiesAt: '', controlAt: '', hasLocalTls, ...translation.program },
    },
  };
}

/** The items of a list with commas between them. */
export const listOf = (text: string): string[] =>
  text
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** Of `k=v`; a value can contain `=`. */
export const pairsOf = (pairs: readonly string[]): Record<string, string> =>
  Object.fromEntries(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));

export function splitAddress(text: string): HostPort {
  const at = text.lastIndexOf(':');
  return { host: text.slice(0, at).replace(/^\[|\]$/g, ''), port: Number(text.slice(at + 1)) };
}

/** Throws if there are any. */
export function refuse(problems: readonly string[]): void {
  if (problems.length > 0) throw new OptionsError({ code: 'OPTIONS_INVALID', problems }, problems.join('\n'));
}
