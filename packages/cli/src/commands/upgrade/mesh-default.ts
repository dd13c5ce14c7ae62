/** Finds the meshes in which a `deny` had no effect up to 0.4.0, where proxies took their default from the servers' active ACLs. */
import type { AgentConfig } from '@tribune/config';
import { defaultIntentionOf, hasTenants, type IntentionSettings, type ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { localName, unscoped } from '@tribune/tenancy';
import { isAtMost, type MeshAgent, type Running } from './running';

const CALLS = 'calls that no intention allows';
const REMEDY = 'Create the intentions, or set default_intention_policy = "allow" there.';
const NAMES_MAX = 10;

interface Mesh {
  readonly running: Running;
  readonly tables: ReadTables;
  readonly config: AgentConfig | undefined;
}

/** Lists the settings that will refuse calls which succeed now. */
export function newDenials(mesh: Mesh): readonly string[] {
  if (mesh.tables.services.meshSize === 0 || hasCatchAll(mesh.tables)) return [];
  return [...ignoredDenials(mesh), ...ofUnseenClients(mesh), ...ofNativeServices(mesh)];
}

/** Names the agents whose settings the check has not seen, and the settings that will concern a later mesh. */
export function possibleDenials(mesh: Mesh): readonly string[] {
  if (mesh.tables.services.meshSize === 0) return ignoredDenials(mesh);
  if (hasCatchAll(mesh.tables)) return [];
  const isOpen = serversAllow(mesh);
  if (isOpen === false)
    return mesh.running.defaultPolicy ? [] : [`Like Envoy, "connect proxy" at a client agent will refuse ${CALLS}.`];
  const names = [...(isOpen ? [] : ['a server']), ...unseenClients(mesh)];
  if (names.length === 0) return [];
  return [
    `The proxies of an agent whose default_intention_policy, or else acl.default_policy, is "deny" will refuse ${CALLS}. Run this check on ${listed(names)}, too.`,
  ];
}

function ignoredDenials(mesh: Mesh): readonly string[] {
  const isOpen = serversAllow(mesh);
  if (isOpen === false) return [];
  return seenAgents(mesh)
    .filter((agent) => lacksChange(mesh, agent.nodeName) && defaultIntentionOf(agent) === 'deny')
    .map((agent) => {
      const proxies = agent.isServer ? `the proxies of ${mesh.running.datacenter}` : 'its proxies';
      const doubt = isOpen ? '' : ' They do so already if the servers deny by default.';
      return `Because ${agent.nodeName} has ${keyOf(agent)} = "deny", ${proxies} will refuse ${CALLS}.${doubt} ${REMEDY}`;
    });
}

/** Client agents share the servers' ACL policy, but have never needed their `default_intention_policy`. */
function ofUnseenClients(mesh: Mesh): readonly string[] {
  const names = unseenClients(mesh);
  if (mesh.running.defaultPolicy !== 'deny' || !serversAllow(mesh) || names.length === 0) return [];
  return [
    `The proxies of ${listed(names)} will refuse ${CALLS}, unless these agents have default_intention_policy = "allow" like the servers.`,
  ];
}

/** Without ACLs, a client agent has authorized connections by its own default alone. */
function ofNativeServices(mesh: Mesh): readonly string[] {
  if (mesh.running.defaultPolicy || serversAllow(mesh) !== false) return [];
  const names = clientsWith(mesh, ({ connectNative }) => connectNative);
  return names.length === 0
    ? []
    : [`Because the servers deny by default, the native services of ${listed(names)} will refuse ${CALLS}.`];
}

/** Returns the default that proxies have now, or undefined if nothing that the check has seen tells. */
function serversAllow(mesh: Mesh): boolean | undefined {
  const { agent, defaultPolicy, isUnnamedCallAllowed } = mesh.running;
  const server = agent?.isServer ? agent : seenAgents(mesh).find(({ isServer }) => isServer);
  if (!server) return mesh.tables.entries.named('service-intentions', unscoped('*')) ? undefined : isUnnamedCallAllowed;
  const former = server.defaultIntentionPolicy ?? defaultPolicy;
  return (lacksChange(mesh, server.nodeName) ? former : defaultIntentionOf(server)) !== 'deny';
}

/** The configuration replaces the running settings of its agent, because the upgrade restarts that. */
function seenAgents({ running: { agent }, config }: Mesh): readonly MeshAgent[] {
  const named = config ? [{ ...config, isServer: config.keys.server }] : [];
  return agent && agent.nodeName !== config?.nodeName ? [...named, agent] : named;
}

function unseenClients(mesh: Mesh): readonly string[] {
  const seen = seenAgents(mesh).map(({ nodeName }) => nodeName);
  return clientsWith(mesh, ({ kind, connectNative }) => kind !== '' || connectNative).filter(
    (name) => !seen.includes(name),
  );
}

function clientsWith(mesh: Mesh, isMeant: (instance: ServiceInstance) => boolean): readonly string[] {
  const { services } = mesh.tables;
  const nodes = new Set([...services.rows()].filter(isMeant).map(({ node }) => node));
  const clients = [...nodes].filter((node) => !services.get(node, unscoped('consul'))).map(localName);
  return clients.filter((name) => mesh.running.versions.has(name) && lacksChange(mesh, name));
}

/** An agent that is no member now may have any version. */
const lacksChange = ({ running: { versions } }: Mesh, name: string): boolean =>
  !versions.has(name) || isAtMost(versions.get(name), '0.4.0');

/** An intention from `*` to `*` leaves nothing to the default, except for other tenants, peers, and requests that no HTTP rule matches. */
function hasCatchAll(tables: ReadTables): boolean {
  const row = tables.entries.named('service-intentions', unscoped('*'));
  if (!row || hasTenants(tables) || tables.entries.ofKind('exported-services').length > 0) return false;
  const { Sources } = JSON.parse(row.value) as { readonly Sources?: readonly { Name: string; Peer?: string }[] };
  const hasRequestRules = tables.entries
    .ofKind('service-intentions')
    .some(({ value }) => value.includes('"Permissions":[{'));
  return !hasRequestRules && (Sources ?? []).some(({ Name, Peer }) => Name === '*' && !Peer);
}

const keyOf = ({ defaultIntentionPolicy }: IntentionSettings): string =>
  defaultIntentionPolicy ? 'default_intention_policy' : 'acl.default_policy';

const listed = (names: readonly string[]): string =>
  names.slice(0, NAMES_MAX).join(', ') + (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '');
