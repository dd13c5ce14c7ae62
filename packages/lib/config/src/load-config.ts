import type { AgentConfig } from './agent-config';
import { buildConfig, buildLog, systemMachine, type Machine } from './build/build-config';
import { findFiles } from './load/find-files';
import type { Flags } from './load/flags';
import { withLines } from './load/line-numbers';
import { withOrigin, type Layer } from './load/origin';
import { readSource, type Source, type SourceFormat } from './load/read-source';
import { withPresentAclKeys } from './schema/access-control';
import { agentFields, type GivenAgent, retiredKeys, unsupportedWarnings, valueAt } from './schema/agent-fields';
import { combine, complete } from './schema/combine';
import { decode } from './schema/decode';
import { ConfigError, type Problem } from './schema/problem';

/**
 * Reads the whole configuration: the `-dev` profile, list flags, files and directories in the order given, single
 * flags, `-hcl` fragments; each overrules the one before. `received`: what the servers told this agent (`auto_config`), which all others
 * overrule. Throws one {@link ConfigError} with everything that is wrong.
 */
export function loadConfig(flags: Flags, machine: Machine = systemMachine(), received = '{}'): AgentConfig {
  const { files, findings, fromFiles, fragments, layers } = readLayers(flags);
  const { problems } = findings;
  const servers = readLayer({ name: 'auto_config', format: 'json', text: received }, findings);
  const failure = (): ConfigError =>
    new ConfigError(withLines(withoutRepeats([...findings.unread, ...problems]), files.sources));
  // What seems to be missing can be in a file that could not be read.
  if (findings.unread.length > 0) throw failure();
  const given = combined(layers);
  const wrong = new Set(problems.map(({ key }) => key));
  const report = (key: string, message: string): void => {
    // A key with a wrong value counts as not given, which would be said once more.
    if (!wrong.has(key)) problems.push(withOrigin({ key, message, source: '' }, [servers, ...layers]));
  };
  const before = combine(flags.isDev ? devProfile : {}, servers.given, agentFields);
  const config = buildConfig(complete(combine(before, given, agentFields), agentFields), flags.isDev, machine, report);
  if (problems.length > 0) throw failure();
  const sources = [...fromFiles, ...fragments].map((layer) => layer.given);
  const warnings = [
    ...config.warnings,
    ...retiredWarnings(flags.lists, sources),
    ...unsupportedWarnings(complete(given, agentFields)),
    ...findings.warnings,
    ...overriddenDataDir(config, fromFiles),
  ];
  return freezeDeep({ ...config, warnings });
}

/** Returns the log settings of a configuration that may be invalid, as far as they can be read. */
export const logSettingsOf = (flags: Flags): AgentConfig['log'] =>
  buildLog(complete(combined(readLayers(flags).layers), agentFields));

/** Returns a function that names the files and fragments that set a key, such as `connect.ca_config`. */
export function sourcesOfKeys(flags: Flags): (key: string) => readonly string[] {
  const { fromFiles, fragments } = readLayers(flags);
  return (key) =>
    [...fromFiles, ...fragments]
      .filter(({ given }) => valueAt(given, key.split('.')) !== undefined)
      .map(({ source }) => source.name);
}

interface Reading {
  readonly files: ReturnType<typeof findFiles>;
  readonly findings: Findings;
  readonly fromFiles: readonly Layer[];
  readonly fragments: readonly Layer[];
  readonly layers: readonly Layer[];
}

function readLayers(flags: Flags): Reading {
  const problems: Problem[] = [...flags.problems];
  const files = findFiles(flags.paths, formatOf(flags, problems));
  const findings: Findings = { problems, unread: [...files.problems], warnings: [] };
  const fromFiles = files.sources.map((source) => readLayer(source, findings));
  const fragments = flags.hcl.map((text) => readLayer({ name: '-hcl', format: 'hcl', text }, findings));
  const layers = [ofFlags(flags.lists), ...fromFiles, ofFlags(flags.values), ...fragments];
  return { files, findings, fromFiles, fragments, layers };
}

const PACKAGED_DATA_DIR = '/var/lib/tribune';

/** The file of the packages sorts after a copied `consul.hcl`, so an agent that replaces Consul would start without its data. */
function overriddenDataDir({ keys }: AgentConfig, files: readonly Layer[]): readonly string[] {
  const other = files.findLast(({ given }) => given.data_dir !== undefined && given.data_dir !== keys.data_dir);
  if (!other || keys.data_dir !== PACKAGED_DATA_DIR) return [];
  return [
    `data_dir ${JSON.stringify(other.given.data_dir)} of ${other.source.name} is overridden by "${PACKAGED_DATA_DIR}": ` +
      'to continue with the data there, remove data_dir from tribune.hcl',
  ];
}

interface Findings {
  readonly problems: Problem[];
  /** Files and texts of which nothing is known. */
  readonly unread: Problem[];
  readonly warnings: string[];
}

const ofFlags = (given: GivenAgent): Layer => ({ source: { name: '' }, given });

const combined = (layers: readonly Layer[]): GivenAgent =>
  layers.reduce<GivenAgent>((earlier, { given }) => combine(earlier, given, agentFields), {});

function formatOf({ format }: Flags, problems: Problem[]): SourceFormat | undefined {
  if (format === '' || format === 'hcl' || format === 'json') return format === '' ? undefined : format;
  problems.push({
    key: '',
    source: '-config-format',
    message: `must be 'hcl' or 'json', got ${JSON.stringify(format)}`,
  });
  return undefined;
}

function readLayer(source: Source, { problems, unread }: Findings): Layer {
  const reading = readSource(source);
  if ('problem' in reading) {
    unread.push({ key: '', source: source.name, message: reading.problem });
    return { source, given: {} };
  }
  const { given, problems: findings } = decode(reading.tree, agentFields);
  problems.push(...findings.map((finding) => ({ ...finding, source: source.name })));
  return { source, given: withPresentAclKeys(given) };
}

/** Consul's sentences for older names. */
function retiredWarnings(flags: GivenAgent, sources: readonly GivenAgent[]): readonly string[] {
  const flagOf = (key: string): string => agentFields[key as 'retry_join'].flag!;
  const ofFlags = retiredKeys(flags).map(
    ({ leaf, replacedBy }) => `The flag '-${leaf.flag}' is deprecated. Use the '-${flagOf(replacedBy)}' flag instead.`,
  );
  const ofKeys = sources
    .flatMap(retiredKeys)
    .map(
      ({ path, replacedBy }) => `The '${path.join('.')}' field is deprecated. Use the '${replacedBy}' field instead.`,
    );
  return [...new Set([...ofFlags, ...ofKeys])];
}

/** One bad `client_addr` is found by every listener that uses it. */
function withoutRepeats(problems: readonly Problem[]): readonly Problem[] {
  return [...new Map(problems.map((problem) => [JSON.stringify(problem), problem])).values()];
}

/** Freezes a plain tree, because all services share it. */
function freezeDeep<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.values(value).forEach(freezeDeep);
  return Object.freeze(value);
}

/** What `-dev` changes, as a source that files and flags overrule. */
const devProfile: GivenAgent = {
  server: true,
  enable_debug: true,
  bind_addr: '127.0.0.1',
  ports: { grpc: 8502 },
  connect: { enabled: true },
  performance: { raft_multiplier: 1, leave_drain_time: 0 },
  gossip_lan: { gossip_interval: 100, probe_interval: 100, probe_timeout: 100, suspicion_mult: 3 },
  gossip_wan: { gossip_interval: 100, probe_interval: 100, probe_timeout: 100, suspicion_mult: 3 },
};
