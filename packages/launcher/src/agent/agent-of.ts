import type { AgentConfig } from '@tribune/config';
import type { AgentHooks, AgentPorts } from '../composition/composition';
import type { AgentIdentity } from '../options/identity';
import type * as FamilyModule from '../processes/family';
import { Agent, type AgentLinks, type RunningAgent } from './agent';
import { composeAgent } from './compose-agent';
import type * as SupervisingModule from './supervising-agent';

/** Returns the agent of this process, with the programs that it starts for some of its pieces or for all. */
export function agentOf(
  config: AgentConfig,
  identity: AgentIdentity,
  ports: AgentPorts,
  hooks: AgentHooks & AgentLinks,
): RunningAgent {
  const started = Object.keys(config.pieces.processes).length;
  if (started === 0) return new Agent(config, identity, ports, hooks, composeAgent);
  if (started === config.pieces.all.length) {
    const { SupervisingAgent } = require('./supervising-agent') as typeof SupervisingModule;
    return new SupervisingAgent(config, identity, ports, hooks);
  }
  const { Family } = require('../processes/family') as typeof FamilyModule;
  const family = new Family(config, identity, ports, hooks);
  const ofFamily = { family, readConfig: family.readConfig, onReloaded: (next: AgentConfig) => family.use(next) };
  return new Agent(family.own, identity, ports, { ...hooks, ...ofFamily }, composeAgent);
}
