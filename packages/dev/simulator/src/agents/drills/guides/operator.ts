import { strictEqual } from 'node:assert';
import type { SimAgent } from '../../agent';
import type { Cluster } from '../../cluster';
import type { Step, Values } from './steps';

export const secretIn = (printed: string): string => /^SecretID: +(\S+)/m.exec(printed)![1]!;

/** Types the commands of a guide, each of which must succeed at once. */
export class Operator {
  /** The agents that are in service, servers first. */
  agents: SimAgent[];
  /** What the operator has created, and the tokens that are in the files of agents and applications. */
  readonly objects: { readonly path: string; readonly body: object }[] = [];
  readonly tokens: { readonly flags: string; readonly secret: string }[] = [];

  constructor(
    readonly cluster: Cluster,
    token: string,
  ) {
    this.agents = [...cluster.agents];
    this.token = token;
  }

  get token(): string {
    return this.cluster.operatorToken;
  }

  set token(secret: string) {
    this.cluster.operatorToken = secret;
  }

  async create(path: string, body: object): Promise<void> {
    await this.cluster.insist({ method: 'PUT', path, body, token: this.token }, this.agents[0]);
    this.objects.push({ path, body });
  }

  /** Creates a token, and returns its secret. That is empty without ACLs. */
  async issue(flags: string): Promise<string> {
    if (!this.cluster.hasAcls) return '';
    const secret = secretIn(await this.type(`acl token create ${flags}`));
    this.tokens.push({ flags, secret });
    return secret;
  }

  /** Does the same for a token with a new policy. */
  async issueWith(Name: string, Rules: string): Promise<string> {
    if (this.cluster.hasAcls) await this.create('/acl/policy', { Name, Rules });
    return this.issue(`-policy-name ${Name}`);
  }

  async reload(agent: SimAgent, settings: object = {}): Promise<void> {
    agent.configure(settings);
    await this.type('reload', agent);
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
      if (agent.isServer && this.cluster.servers.length > 1) await this.untilTolerant();
      await agent.stop('SIGQUIT');
      agent.start();
      await this.untilHealthy(agent);
    }
  }

  /** Throws unless the quorum would survive the stop of a server. */
  private untilTolerant(): Promise<void> {
    return this.cluster.until('a server that the quorum can spare', async () =>
      /"FailureTolerance": ?[1-9]/.test(
        (await this.cluster.ask(this.agents[0]!, 'GET /operator/autopilot/health')).text,
      ),
    );
  }

  async untilHealthy(agent: SimAgent): Promise<void> {
    await this.cluster.insist({ path: '/readyz', isOutsideApi: true, token: '' }, agent);
    await this.cluster.insist({ path: '/operator/autopilot/health', token: this.token }, agent);
  }
}
