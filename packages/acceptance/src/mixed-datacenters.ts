import { join } from 'node:path';
import { type AgentPorts, AgentProcess, eventually } from '@tribune/testkit';
import { condaProgram, RunningClient } from './client-program';

const CONSUL = process.env.CONSUL_BINARY ?? 'consul';
/** What a test of it needs. */
export const CONSUL_PROGRAMS = [CONSUL, 'micromamba'];

/** Two datacenters of one server each: `dc1` is run by Tribune, `dc2` by Consul. */
export class MixedDatacenters {
  private constructor(
    readonly tribune: AgentProcess,
    readonly consul: AgentProcess,
    readonly ports: AgentPorts,
    private readonly process: RunningClient,
  ) {}

  /** The configuration of each. Resolves when they know each other. */
  static async start(tribune: object = {}, consul: object = {}): Promise<MixedDatacenters> {
    const environment = { ...(await condaProgram(CONSUL, 'consul=1.7.3')), CHECKPOINT_DISABLE: '1' };
    const ports = await AgentProcess.choosePorts();
    const create = (datacenter: string, address: string, configuration: object): Promise<AgentProcess> => {
      const own = { datacenter, bind_addr: address, client_addr: address, server: true, bootstrap_expect: 1 };
      return AgentProcess.create(`s-${datacenter}`, { ...own, ...configuration }, ports);
    };
    const here = await create('dc1', '127.0.0.31', tribune);
    await here.start().ready();
    const joined = { retry_join_wan: [`127.0.0.31:${ports.serf_wan}`], retry_interval_wan: '1s' };
    const there = await create('dc2', '127.0.0.32', { ...joined, performance: { raft_multiplier: 1 }, ...consul });
    const program = new RunningClient(CONSUL, ['agent', `-config-file=${join(there.folder, 'agent.json')}`], {
      environment,
    });
    const started = new MixedDatacenters(here, there, ports, program);
    await started.meet().catch(async (error: unknown) => {
      await started.stop();
      throw error;
    });
    return started;
  }

  private async meet(): Promise<void> {
    for (const { http } of [this.tribune, this.consul])
      await eventually('both datacenters are known', async () => {
        const { status, text } = await http.send('GET', '/v1/catalog/datacenters');
        return status === 200 && (JSON.parse(text) as string[]).length === 2;
      });
    await eventually('Consul has a leader', async () => (await this.consul.http.json('/v1/status/leader')) !== '');
  }

  async stop(): Promise<void> {
    await this.process.stop();
    await Promise.all([this.tribune.dispose(), this.consul.dispose()]);
  }
}
