import type { Cluster } from '../cluster';
import { followChecklist, secretsOf, secure, startClientAgents } from '../drills/guides/checklist';
import { Operator } from '../drills/guides/operator';
import { distribute, Federation, type Authority } from './federation';
import { MESH_GATEWAY_RULES } from './mesh-gateway';

/** The guide asks for no more, with `kv_replication`. */
const REPLICATION_RULES = 'acl = "write" key_prefix "shared/" { policy = "read" }';

/** A federation as the manual's reader sets it up, without `initial_management` or fixed secrets. */
export class ManualFederation extends Federation {
  replicationToken = '';
  private readonly operators = new Map<Cluster, Operator>();

  operatorOf(cluster: Cluster): Operator {
    return this.operators.get(cluster)!;
  }

  override async createTokens(): Promise<void> {
    const issuer = this.operatorOf(this.primary);
    this.replicationToken = await issuer.issueWith('replication', REPLICATION_RULES);
    this.gatewayToken = await issuer.issueWith('mesh-gateway', MESH_GATEWAY_RULES);
  }

  protected override async found(cluster: Cluster, authority: Authority): Promise<void> {
    await distribute(cluster, authority);
    this.operators.set(cluster, await followChecklist(cluster));
  }

  protected override async join(cluster: Cluster, primary: Cluster): Promise<void> {
    const { replicatesTokens = true, secondarySettings } = this.options;
    const issuer = this.operatorOf(primary);
    const acl = { enable_token_replication: replicatesTokens, tokens: { replication: this.replicationToken } };
    await distribute(cluster, this.authority);
    secure(cluster, secretsOf(primary.servers[0]!).encrypt, acl);
    for (const agent of cluster.agents) agent.settings = { ...agent.settings, primary_datacenter: primary.datacenter };
    for (const server of cluster.servers) {
      server.settings = { ...server.settings, ...this.wanSettings(cluster, primary), ...secondarySettings };
      server.start();
    }
    this.operators.set(cluster, new Operator(cluster, issuer.token));
    await this.untilReplicated(cluster);
    await startClientAgents(this.operatorOf(cluster), issuer);
    await this.gateways.get(cluster)?.start(this.gatewayToken);
  }
}
