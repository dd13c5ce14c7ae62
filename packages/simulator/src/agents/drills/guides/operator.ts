import { strictEqual } from 'node:assert';
import type { SimAgent } from '../../agent';
import type { Cluster } from '../../cluster';
import type { Step, Values } from './steps';

export const secretIn = (printed: string): string => /^SecretID: +(\S+)/m.exec(printed)![1]!;

/** Types the commands of a guide, each of which must succeed at once. */
export class Operator {
  /** The agents that are in service, servers first. */
  agents: SimAgent[];

  constructor(
    readonly cluster: Cluster,
    public token: string,
  ) {
    this.agents = [...cluster.agents];
  }

  async type(line: string, agent = this.agents[0]!): Promise<string> {
    const { code, printed } = await this.cluster.command(agent, line, this.token);
    strictEqual(code, 0, `tribune ${line}: ${printed}`);
    return printed;
  }

  /** Types all commands of a step, and returns the last output. `SECRET` and `NEW` come from an earlier one of them. */
  async follow(step: Step, given: Values = {}, agent?: SimAgent): Promise<string> {
    const values = { ...given };
    let printed = '';
    for (const [at, line] of step.commands().entries()) {
      printed = await this.type(step.commands(values)[at]!, agent);
      if (line.startsWith('acl token create')) values.SECRET = secretIn(printed);
      if (line === 'keygen') values.NEW = printed.trim();
    }
    return printed;
  }

  async restartAll(settings: Record<string, unknown> = {}): Promise<void> {
    for (const agent of this.agents) {
      const { acl } = agent.settings as { acl: object };
      agent.configure({ ...settings, acl: { ...acl, ...(settings.acl as object) } });
      await agent.stop('SIGQUIT');
      agent.start();
      await this.untilHealthy(agent);
    }
  }

  async untilHealthy(agent: SimAgent): Promise<void> {
    await this.cluster.insist({ path: '/readyz', isOutsideApi: true, token: '' }, agent);
    await this.cluster.insist({ path: '/operator/autopilot/health', token: this.token }, agent);
  }
}
