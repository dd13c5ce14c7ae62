import { X509Certificate } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { certificatesIn } from '@tribune/platform';
import type { Cluster } from '../cluster';
import { DividedAgent } from '../divided-agent';
import { DAY_MS } from '../drills/drill';
import { TOKENS } from '../settings';
import type { Issued } from './issued-certificates';
import { opensslProblem } from './openssl';

const LEAF_TTL_MS = 3 * DAY_MS;
const EXPIRY = /^tribune_raft_core_authority_expiry_timestamp_seconds\S* (\d+)/m;

/** The roots of each party at one time. */
interface Moment {
  readonly trusts: ReadonlyMap<string, string>;
  readonly wallMs: number;
}

const startOf = (certificate: string): number => Date.parse(new X509Certificate(certificate).validFrom);
const endOf = (certificate: string): number => Date.parse(new X509Certificate(certificate).validTo);

async function rootsOf(cluster: Cluster): Promise<{ readonly all: string; readonly active: string }> {
  type Roots = { Roots: { RootCert: string; Active: boolean }[] };
  const { Roots } = await cluster.json<Roots>(cluster.agents.at(-1)!, 'GET /agent/connect/ca/roots');
  return { all: Roots.map(({ RootCert }) => RootCert).join(''), active: Roots.find(({ Active }) => Active)!.RootCert };
}

/** No route shows the roots that a cluster has got from its peer, so they are taken from a snapshot. */
async function trustBundleAt(peer: Cluster): Promise<string> {
  const { text } = await peer.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
  const [, roots = '[]'] =
    /"roots":(\[[^\]]*\])/.exec(gunzipSync(Buffer.from(text, 'latin1')).toString('latin1')) ?? [];
  return (JSON.parse(roots) as string[]).join('');
}

/** Has OpenSSL judge the certificates of a mesh, with the roots of everybody who must accept them. */
export class ChainChecker {
  judged = 0;
  /** When the first of the CAs expires that are in use. */
  nextEndMs = Infinity;
  readonly pending: Issued[] = [];
  private last: Moment | undefined;

  /** Throws the first finding. */
  async check(datacenters: readonly Cluster[], peer?: Cluster): Promise<void> {
    const { wallMs } = datacenters[0]!;
    const leaves = await Promise.all(datacenters.map((cluster) => this.ask(cluster)));
    const trusts = new Map<string, string>();
    for (const cluster of datacenters) trusts.set(cluster.datacenter, (await rootsOf(cluster)).all);
    if (peer) trusts.set('the peer', await trustBundleAt(peer));
    const now = { trusts, wallMs };
    for (const issued of this.pending.splice(0)) {
      // It can have been signed between the last check and the jump.
      const isOfLast = startOf(issued.chain) < wallMs - DAY_MS / 2;
      if (datacenters.some(({ datacenter }) => issued.by.startsWith(datacenter)))
        this.judge(issued, isOfLast ? (this.last ?? now) : now);
    }
    for (const { lasting } of leaves) this.judge(lasting, now);
    this.last = now;
    const ends = await Promise.all(datacenters.map((cluster, at) => checkRenewal(cluster, leaves[at]!.fresh)));
    this.nextEndMs = Math.min(...ends);
  }

  /** Asks for the certificate of a lasting service, which may come from the agent's cache, and for that of a new one. */
  private async ask(cluster: Cluster): Promise<{ readonly lasting: Issued; readonly fresh: string }> {
    const agent = cluster.agents.at(-1)!;
    const leafOf = async (service: string): Promise<string> =>
      (await cluster.json<{ CertPEM: string }>(agent, `GET /agent/connect/ca/leaf/${service}`)).CertPEM;
    const [lasting, fresh] = [await leafOf('web'), await leafOf(`new-${this.judged}`)];
    if (!this.pending.some(({ chain }) => chain === fresh)) throw new Error('adapt issued-certificates.ts to the code');
    return { lasting: { by: agent.name, chain: lasting }, fresh };
  }

  private judge({ by, chain }: Issued, { trusts, wallMs }: Moment): void {
    this.judged++;
    for (const [who, roots] of trusts)
      for (const [when, atMs] of Object.entries({ now: wallMs, 'before its end': endOf(chain) - 1_000 })) {
        const problem = opensslProblem(chain, roots, atMs);
        if (problem) throw new Error(`validChains: ${who} rejects a certificate of ${by} ${when}: ${problem}`);
      }
  }
}

/** Checks that a datacenter's CA is of the active root, is not about to expire, and reports its end. Returns that end. */
async function checkRenewal(cluster: Cluster, chain: string): Promise<number> {
  const { datacenter, servers, clients } = cluster;
  const { active } = await rootsOf(cluster);
  const problem = opensslProblem(chain, active, cluster.wallMs);
  if (problem) throw new Error(`timelyRenewals: ${datacenter} does not use the active root: ${problem}`);
  if (endOf(chain) - startOf(chain) < LEAF_TTL_MS)
    throw new Error(`timelyRenewals: the CA of ${datacenter} is about to expire`);
  const endMs = Math.min(...[...belowRoot(chain, active), ...certificatesIn(active)].map(endOf));
  // Where the components run apart, this address has only the metrics of the API.
  if (servers[0] instanceof DividedAgent) return endMs;
  const { text } = await clients.http(servers[0]!, { path: '/metrics', token: TOKENS.operator, isOutsideApi: true });
  const reported = Number(EXPIRY.exec(text)?.[1]);
  if (reported !== endMs / 1_000)
    throw new Error(`trueExpiry: ${datacenter} reports ${reported}, but its chain ends at ${endMs / 1_000}`);
  return endMs;
}

/** Returns the CAs of a chain without those that lead on to a former root. */
function belowRoot(chain: string, root: string): readonly string[] {
  const { publicKey } = new X509Certificate(root);
  const members = certificatesIn(chain);
  return members.slice(1, members.findIndex((one) => new X509Certificate(one).verify(publicKey)) + 1);
}
