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
/** Only the named component can tell that these are wrong, and only while it runs. Release 0.5.1 applies the rest of such a file. */
const LATE_MISTAKES: ReadonlyMap<object, ComponentName> = new Map<object, ComponentName>([
  [{ check: { name: 'typo', service_id: 'edtied', ttl: '1m' } }, 'health-runner'],
  [{ dns_config: { recursor_timeout: '0s' } }, 'dns-gateway'],
]);

const recoveryTokenOf = (address: string): string => `recovery-${address}`;

/** An operator moves a service in the file of one agent, and rotates its recovery token. The catalog must have the last version that a reload has accepted. */
export class EditedFile {
  private version = 0;
  /** These are the address of the last accepted reload, and those of later ones whose outcome is unknown. */
  private possible = ['nothing'];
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
    const hasMistake = this.agent.isServer && this.version > 0 && this.cluster.timeline.random.next() < 0.3;
    if (this.possible.includes(await this.read())) await (hasMistake ? this.makeMistake() : this.move());
    this.isEditing = false;
  }

  async review(): Promise<void> {
    const { timeline } = this.cluster;
    for (const endMs = timeline.nowMs + BOUNDS.resync; ; await timeline.sleep(1_000)) {
      const address = await this.read();
      const seen = (await this.hasPossibleToken()) ? address : `${address}, but no recovery token works,`;
      if (this.possible.includes(seen)) return;
      if (timeline.nowMs > endMs)
        throw new Error(
          `trueReloads: the catalog has ${seen} for ${this.agent.name} instead of ${this.possible.join(' or ')}`,
        );
    }
  }

  private async move(): Promise<void> {
    const address = `10.202.${++this.version >> 8}.${this.version & 255}`;
    this.possible.push(address);
    this.agent.configure(this.settingsWith(address));
    if (await this.reload()) this.possible = [address];
  }

  private async makeMistake(): Promise<void> {
    const { agent, cluster } = this;
    const mistake = cluster.timeline.pick([
      ...MISTAKES,
      ...(cluster.rollout.isCurrent(agent) ? LATE_MISTAKES.keys() : []),
    ]);
    const judge = LATE_MISTAKES.get(mistake);
    const isUnchecked = judge !== undefined && agent instanceof DividedAgent && agent.instancesOf(judge).length === 0;
    agent.misconfigure({ ...this.settingsWith(REFUSED_ADDRESS), ...mistake });
    if ((await this.reload()) && isUnchecked) this.possible.push(REFUSED_ADDRESS);
    agent.configure({});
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

  /** A program that restarts after a failed reload reads the edited file, so the token can be newer than the address. */
  private async hasPossibleToken(): Promise<boolean> {
    for (const address of this.possible) {
      const request = { path: '/agent/members', token: recoveryTokenOf(address) };
      if (address === 'nothing' || (await this.cluster.clients.http(this.agent, request)).status !== 403) return true;
    }
    return false;
  }

  private async read(): Promise<string> {
    const { cluster, agent } = this;
    const { status, text } = await cluster.ask(agent, `GET /catalog/service/${SERVICE}?ns=${cluster.namespace}`);
    if (status !== 200) return `${status} ${text}`;
    const rows = JSON.parse(text) as readonly { readonly Node: string; readonly ServiceAddress: string }[];
    return rows.find(({ Node }) => Node === agent.name)?.ServiceAddress ?? 'nothing';
  }
}
