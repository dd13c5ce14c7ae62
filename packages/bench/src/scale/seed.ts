import { serviceDefinitionFromJson } from '@tribune/model';
import { CONSUL_VERSION, joinHostPort, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { connectState, ownChange, type LocalNode } from '@tribune/protocol';
import { encodeCommand, type Command } from '@tribune/state-store';
import { inParallel } from './api';
import { clientSecurity } from './client-security';
import { zoneHost } from './gossip/pool-members';
import { allMembers, instanceOf, nodeOf, portsOf, ROOT_TOKEN, uuidOf, zoneOf, type Plan } from './plan';

/** This many agents are written at a time. */
const AGENTS_AT_ONCE = 32;

export function localNodeOf(plan: Plan, member: number): LocalNode {
  const [node, address] = [nodeOf(plan, member), zoneHost(zoneOf(plan, member))];
  const meta = { 'consul-network-segment': '', 'consul-version': CONSUL_VERSION };
  return { id: uuidOf(node), node, address, datacenter: 'dc1', taggedAddresses: { lan: address }, meta };
}

/** Writes the rows of all virtual agents in bulk. Their anti-entropy then finds them, as after a restart of the agents. */
export async function seedCatalog(plan: Plan, leader: string): Promise<void> {
  const servers = [joinHostPort(leader, portsOf(plan).server)];
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const state = connectState({ ...ports, servers: () => servers, security: clientSecurity(plan) });
  const write = async (command: Command): Promise<void> => {
    // An agent writes what is missing itself.
    await state.propose(encodeCommand(command), ROOT_TOKEN, ownChange('seed'));
  };
  await inParallel(allMembers(plan), AGENTS_AT_ONCE, (member) => Promise.all(registrations(plan, member).map(write)));
  state.close();
}

function registrations(plan: Plan, member: number): readonly Command[] {
  const node = localNodeOf(plan, member);
  return Array.from({ length: plan.instancesPerAgent }, (_, place) => {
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
  });
}
