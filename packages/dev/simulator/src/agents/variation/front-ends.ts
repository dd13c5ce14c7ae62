import type { Machine } from '../../machine/machine';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import type { Agent } from '../deployment';
import { ADMIN_PORT, DividedAgent } from '../divided-agent';
import { TOKENS } from '../settings';

const NODE = 'beacon';
/** A change reaches every copy within this time, and a front end responds within it. */
const LAG_MS = 2_000;
/** A front end has this long to notice that its source has gone. */
const DETECTION_MS = 30_000;

interface FrontEnd {
  readonly program: Agent;
  readonly interfaces: readonly ('HTTP' | 'DNS')[];
  /** The port of its `/readyz`. */
  readonly port: number;
}

/**
 * While a quorum exists, every front end that says it is ready gives current answers to a valid token. A write that succeeds proves the
 * quorum, so this checker needs no list of the faults.
 */
export class FrontEnds {
  private version = 0;
  private failedWrites = 0;
  private hasJustFailed = false;
  private leader: Machine | undefined;
  /** Since when each program has been ready and wrong. */
  private wrongSinceMs = new Map<Agent, number>();

  constructor(private readonly cluster: Cluster) {}

  /** Moves a node, and asks every front end for its address. Returns the findings. */
  async poll(): Promise<string[]> {
    const { timeline } = this.cluster;
    const address = `10.201.${++this.version >> 8}.${this.version & 255}`;
    if (!(await this.promptly(this.write(address)))) {
      // The next write goes to another server, so only two failures in a row mean that the quorum may be lost.
      if (this.hasJustFailed) this.wrongSinceMs.clear();
      this.hasJustFailed = true;
      this.failedWrites++;
      return [];
    }
    const before = this.wrongSinceMs;
    [this.wrongSinceMs, this.hasJustFailed] = [new Map(), false];
    await timeline.sleep(LAG_MS);
    const findings = this.frontEnds.map(async (frontEnd) => {
      const { program } = frontEnd;
      const problem = await this.problemOf(frontEnd, address);
      if (problem === undefined) return [];
      const sinceMs = before.get(program) ?? timeline.nowMs;
      this.wrongSinceMs.set(program, sinceMs);
      const isOverdue = timeline.nowMs - sinceMs > DETECTION_MS;
      return isOverdue ? [`readyFrontEnds: ${program.name} is ready beside a quorum, but ${problem}`] : [];
    });
    return (await Promise.all(findings)).flat();
  }

  private get frontEnds(): FrontEnd[] {
    return this.cluster.agents.flatMap((agent): FrontEnd[] => {
      const isCutOff = this.isCutOff(agent);
      if (isCutOff && agent.isServer) return [];
      const port = agent.ports.http;
      if (!(agent instanceof DividedAgent)) return [{ program: agent, interfaces: ['HTTP', 'DNS'], port }];
      const gateways = isCutOff ? [] : agent.instancesOf('dns-gateway');
      return [
        ...agent.instancesOf('catalog-api').map((program): FrontEnd => ({ program, interfaces: ['HTTP'], port })),
        ...gateways.map((program): FrontEnd => ({ program, interfaces: ['DNS'], port: ADMIN_PORT })),
      ];
    });
  }

  /** A server or a separate gateway that is cut off cannot tell that from an outage, and stays ready by design (decision 0039). */
  private isCutOff({ machine, isServer }: SimAgent): boolean {
    const { network, servers } = this.cluster;
    const isCut = (other = machine): boolean =>
      other !== machine && (network.isCut(machine, other) || network.isCut(other, machine));
    // A client agent can use any server that has a leader.
    return isServer ? isCut(this.leader) : 2 * servers.filter((one) => isCut(one.machine)).length > servers.length;
  }

  /** Also makes sure that the readers' token is valid, which it is not in a rebuilt cluster before the restore. */
  private async write(Address: string): Promise<boolean> {
    const { cluster } = this;
    const server = cluster.servers[this.failedWrites % cluster.servers.length]!;
    await cluster.ask(server, 'PUT /catalog/register', { Node: NODE, Address });
    const { text } = await cluster.ask(server, 'GET /status/leader');
    this.leader = cluster.servers.find(({ machine }) => text.includes(`"${machine.address}:`))?.machine;
    return (await this.read(server, '')) === Address;
  }

  private async problemOf({ program, interfaces, port }: FrontEnd, address: string): Promise<string | undefined> {
    for (const via of interfaces) {
      const seen = await this.promptly(via === 'DNS' ? this.resolve(program) : this.read(program, '?stale'));
      if (seen === address) continue;
      const request = { path: '/readyz', isOutsideApi: true, token: '', port };
      const readiness = await this.promptly(this.cluster.clients.http(program, request));
      return readiness?.status === 200 ? `${via} gives ${seen ?? 'no response'} instead of ${address}` : undefined;
    }
    return undefined;
  }

  private async read(agent: Agent, query: string): Promise<string> {
    const request = { path: `/catalog/node/${NODE}${query}`, token: TOKENS.dns };
    const { status, text } = await this.cluster.clients.http(agent, request);
    return /"Address": ?"([^"]+)"/.exec(text)?.[1] ?? `${status} ${text}`;
  }

  private async resolve(agent: Agent): Promise<string> {
    const { code, addresses } = await this.cluster.clients.resolve(agent, `${NODE}.node.consul`);
    return addresses[0] ?? code;
  }

  private promptly<T>(work: Promise<T>): Promise<T | undefined> {
    return Promise.race([work, this.cluster.timeline.sleep(LAG_MS).then(() => undefined)]);
  }
}
