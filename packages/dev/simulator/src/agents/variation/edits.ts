import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { BOUNDS } from '../discovery/model';
import { DividedAgent, type ComponentName } from '../divided-agent';
import { TOKENS } from '../settings';

const SERVICE = 'edited';
/** Only a file with a mistake has this address. */
const REFUSED_ADDRESS = '10.202.255.255';
const MISTAKES: readonly object[] = [
  { log_levle: 'info' },
  { dns_config: { node_ttl: 'soon' } },
  { ports: { dns: 'none' } },
];
/** These pass the parser. The named component finds them, or the owner while that one is away. */
const LATE_MISTAKES: ReadonlyMap<object, ComponentName> = new Map<object, ComponentName>([
  [{ check: { name: 'typo', service_id: 'edtied', ttl: '1m' } }, 'health-runner'],
  [{ dns_config: { recursor_timeout: '0s' } }, 'dns-gateway'],
]);

const recoveryTokenOf = (address: string): string => `recovery-${address}`;

/** An operator moves a service in the file of one agent, and rotates its recovery token. The catalog must have the last version that a reload has accepted. */
export class EditedFile {
  private version = 0;
  /** This is the address of the last accepted reload. */
  private accepted = 'nothing';
  /** This edit has had no successful reload yet. The programs are those that ran when it was written. */
  private pending: { readonly address: string; readonly programs: readonly object[] } | undefined;
  private isEditing = false;

  constructor(
    private readonly cluster: Cluster,
    private readonly agent: SimAgent,
  ) {}

  /** Does nothing unless the catalog shows the previous edit, because a reload would repair a fault before its review. */
  async edit(): Promise<void> {
    if (this.isEditing) return;
    this.isEditing = true;
    // Applications reload the client agents, too, and expect that to succeed.
    const mayErr = this.agent.isServer && this.version > 0 && !this.pending;
    const hasMistake = mayErr && this.cluster.timeline.random.next() < 0.3;
    if (this.possible.includes(await this.read())) await (hasMistake ? this.makeMistake() : this.move());
    this.isEditing = false;
  }

  async review(): Promise<void> {
    const { timeline } = this.cluster;
    for (const endMs = timeline.nowMs + BOUNDS.resync; ; await timeline.sleep(1_000)) {
      // A program that starts reads the edited file without the others, so the operator repeats the reload.
      if (this.hasRestartedSinceEdit) await this.edit();
      const address = await this.read();
      const isWhole = !this.possible.includes(address) || (await this.hasTokenOf(address));
      const seen = isWhole ? address : `${address}, whose recovery token does not work,`;
      if (this.possible.includes(seen)) return;
      if (timeline.nowMs > endMs)
        throw new Error(
          `trueReloads: the catalog has ${seen} for ${this.agent.name} instead of ${this.possible.join(' or ')}`,
        );
    }
  }

  private get possible(): readonly string[] {
    return [this.accepted, ...(this.pending ? [this.pending.address] : [])];
  }

  private get programs(): readonly object[] {
    const { agent } = this;
    const all = agent instanceof DividedAgent ? agent.names.flatMap((name) => agent.instancesOf(name)) : [agent];
    return all.map(({ process }) => process);
  }

  private get hasRestartedSinceEdit(): boolean {
    const { pending, programs } = this;
    if (!pending) return false;
    return programs.length !== pending.programs.length || programs.some((one) => !pending.programs.includes(one));
  }

  /** Repeats the reload of the last edit if that has failed. */
  private async move(): Promise<void> {
    this.pending ??= { address: `10.202.${++this.version >> 8}.${this.version & 255}`, programs: this.programs };
    const { address } = this.pending;
    this.agent.configure(this.settingsWith(address));
    if (!(await this.reload())) return;
    this.accepted = address;
    this.pending = undefined;
  }

  private async makeMistake(): Promise<void> {
    const { agent, cluster } = this;
    const mistake = cluster.timeline.pick(
      [...MISTAKES, ...LATE_MISTAKES.keys()].filter((one) => !this.isMissedBy060(one)),
    );
    agent.misconfigure({ ...this.settingsWith(REFUSED_ADDRESS), ...mistake });
    await this.reload();
    agent.configure({});
  }

  /** An owner of release 0.6.0 checks nothing in place of a component that is away. */
  private isMissedBy060(mistake: object): boolean {
    const { agent } = this;
    const judge = LATE_MISTAKES.get(mistake);
    if (!judge || !(agent instanceof DividedAgent) || agent.instancesOf(judge).length > 0) return false;
    return this.cluster.rollout.runs('0.6.0', agent.component(agent.owner).process);
  }

  private settingsWith(address: string): object {
    const { acl } = this.agent.settings as { readonly acl: { readonly tokens?: object } };
    return {
      acl: { ...acl, tokens: { ...acl.tokens, agent_recovery: recoveryTokenOf(address) } },
      service: { name: SERVICE, address, namespace: this.cluster.namespace || undefined, token: TOKENS.application },
    };
  }

  private async reload(): Promise<boolean> {
    const { status, text } = await this.cluster.ask(this.agent, 'PUT /agent/reload');
    this.cluster.timeline.log('operator', `reloads ${this.agent.name}: ${status} ${text}`);
    return status === 200;
  }

  private async hasTokenOf(address: string): Promise<boolean> {
    const request = { path: '/agent/members', token: recoveryTokenOf(address) };
    return address === 'nothing' || (await this.cluster.clients.http(this.agent, request)).status !== 403;
  }

  private async read(): Promise<string> {
    const { cluster, agent } = this;
    const { status, text } = await cluster.ask(agent, `GET /catalog/service/${SERVICE}?ns=${cluster.namespace}`);
    if (status !== 200) return `${status} ${text}`;
    const rows = JSON.parse(text) as readonly { readonly Node: string; readonly ServiceAddress: string }[];
    return rows.find(({ Node }) => Node === agent.name)?.ServiceAddress ?? 'nothing';
  }
}
