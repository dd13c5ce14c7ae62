import { DEFAULT_TENANT } from '@tribune/tenancy';
import { checkDefinitionIn } from '../catalog-tenants';
import type { JsonObject } from '../catalog';
import type { CheckDefinition } from '../service-definition';
import { checkDefinitionFromJson } from './check-definition-json';

/** A server that runs checks of external nodes has this gossip tag, and the leader copies it to the metadata of its service. */
export const EXTERNAL_CHECKS_TAG = 'ext_checks';

/** Returns what the metadata of an external node has. The default is that of `consul-esm`. */
export const externalNodeMeta = (configured: Readonly<Record<string, string>> = {}): Readonly<Record<string, string>> =>
  Object.keys(configured).length > 0 ? configured : { 'external-node': 'true' };

/** As in `consul-esm`. */
const DEFAULT_INTERVAL = '30s';
/** A run holds one of a server's sockets for so long at most. */
const TIMEOUT_NS_MAX = 60e9;

const TARGETS = ['HTTP', 'TCP', 'UDP', 'GRPC', 'H2PING'];
/** Consul's catalog does not have these members. */
const OWN = [
  ...['ExpectedStatus', 'ExpectedBody', 'StartPeriod'],
  ...['SuccessBeforePassing', 'FailuresBeforeWarning', 'FailuresBeforeCritical'],
];
/** Servers read no other members, so that nothing in the catalog can make them run a program. */
const READ: ReadonlySet<string> = new Set([
  ...[...TARGETS, ...OWN, 'Interval', 'Timeout', 'DeregisterCriticalServiceAfter', 'OutputMaxSize'],
  ...['Method', 'Header', 'Body', 'DisableRedirects'],
  ...['TLSServerName', 'TLSSkipVerify', 'TCPUseTLS', 'GRPCUseTLS', 'H2PingUseTLS'],
]);
const NEED_AN_AGENT = ['ScriptArgs', 'DockerContainerID', 'OSService', 'AliasNode', 'AliasService'];
const KINDS = 'servers run only HTTP, TCP, UDP, GRPC and H2PING checks';

export const hasOwnCheckFields = (json: JsonObject): boolean => OWN.some((name) => name in json);

/**
 * Reads the definition that the catalog has for a check of an external node. Returns the reason if servers cannot run it, and
 * undefined if there is nothing to run, because another program reports the status.
 */
export function externalDefinitionFrom(json: JsonObject): CheckDefinition | string | undefined {
  if (NEED_AN_AGENT.some((name) => json[name])) return KINDS;
  if (!TARGETS.some((name) => json[name])) return undefined;
  const given = Object.fromEntries(Object.entries(json).filter(([name]) => READ.has(name)));
  const defaults = { Name: 'external', Interval: DEFAULT_INTERVAL, H2PingUseTLS: false };
  const { definition, problems } = checkDefinitionFromJson({ ...defaults, ...given });
  if (problems[0]) return problems[0].text;
  return {
    ...checkDefinitionIn(DEFAULT_TENANT, definition),
    timeoutNs: Math.min(definition.timeoutNs, TIMEOUT_NS_MAX),
  };
}

/** Consul stores any definition, so only one with members that it lacks can be refused. */
export function catalogDefinitionProblem(json: JsonObject): string | undefined {
  if (!hasOwnCheckFields(json)) return undefined;
  const read = externalDefinitionFrom(json) ?? KINDS;
  return typeof read === 'string' ? read : undefined;
}
