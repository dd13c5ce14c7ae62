import { tokenEntry } from '@tribune/acl';
import { serviceDefinitionFromJson } from '@tribune/model';
import { CONSUL_VERSION, joinHostPort, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { connectState, ownChange, type LocalNode } from '@tribune/protocol';
import { encodeCommand, type Command } from '@tribune/state-store';
import { decodedNames } from '@tribune/tenancy';
import { inParallel } from './api';
import { clientSecurity } from './client-security';
import { zoneHost } from './gossip/pool-members';
import {
  allMembers,
  instanceOf,
  nodeOf,
  portsOf,
  ROOT_TOKEN,
  secretOf,
  serviceAt,
  uuidOf,
  zoneOf,
  type Plan,
} from './plan';

/** This many agents are written at a time. */
const AGENTS_AT_ONCE = 32;

export function localNodeOf(plan: Plan, member: number): LocalNode {
  const [node, address] = [nodeOf(plan, member), zoneHost(zoneOf(plan, member))];
  const meta = { 'consul-network-segment': '', 'consul-version': CONSUL_VERSION };
  return { id: uuidOf(node), node, address, datacenter: 'dc1', taggedAddresses: { lan: address }, meta };
}

/**
 * Writes what would take minutes through the HTTP API: the tokens, and if wanted the rows of all virtual agents. Their anti-entropy
 * then finds them, as after a restart of the agents.
 */
export async function seed(plan: Plan, leader: string, includesCatalog: boolean): Promise<void> {
  const servers = [joinHostPort(leader, portsOf(plan).server)];
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const state = connectState({ ...ports, servers: () => servers, security: clientSecurity(plan) });
  const write = async (command: Command): Promise<void> => {
    const result = await state.propose(encodeCommand(command), ROOT_TOKEN, ownChange('seed'));
    if (result.kind !== 'applied') throw new Error(`${command.type} was not written: ${JSON.stringify(result)}`);
  };
  await inParallel(tokens(plan), AGENTS_AT_ONCE, write);
  if (includesCatalog)
    await inParallel(allMembers(plan), AGENTS_AT_ONCE, (member) => Promise.all(registrations(plan, member).map(write)));
  state.close();
}

/** Each agent has a token with its node identity, and each service of the mesh one with its service identity. */
function tokens(plan: Plan): readonly Command[] {
  const isMesh = plan.kind === 'proxies';
  const owners = new Set(allMembers(plan).map((member) => (isMesh ? serviceAt : nodeOf)(plan, member)));
  const CreateTime = new Date().toISOString();
  return [...owners].map((name) => {
    const ids = { AccessorID: uuidOf(`accessor of ${name}`), SecretID: secretOf(name) };
    const identity = isMesh
      ? { ServiceIdentities: [{ ServiceName: name }] }
      : { NodeIdentities: [{ NodeName: name, Datacenter: 'dc1' }] };
    return { type: 'entry-set', ...tokenEntry({ ...ids, ...identity, Description: '', Local: false, CreateTime }) };
  });
}

function registrations(plan: Plan, member: number): readonly Command[] {
  const node = localNodeOf(plan, member);
  return decodedNames(
    Array.from({ length: plan.instancesPerAgent }, (_, place) => {
      const { service } = serviceDefinitionFromJson(instanceOf(plan, member, place)).definition;
      const check = {
        node: node.node,
        checkId: `service:${service.id}`,
        name: `Service '${service.service}' check`,
        status: 'passing',
        notes: '',
        output: '',
        serviceId: service.id,
        serviceName: service.service,
        serviceTags: service.tags,
        type: 'ttl',
        definition: {},
      };
      return { type: 'register', node, skipNodeUpdate: true, service, checks: [check] };
    }),
  );
}
