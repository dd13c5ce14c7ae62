import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { Agent as Pool, request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { Cluster } from '../matrix/fixture/cluster';
import { queryDns } from '../matrix/transports/dns';
import { GrpcConnections } from '../matrix/transports/grpc';
import type { Agent } from '../matrix/transports/messages';
import { proxyResources } from '../matrix/transports/xds';

/** An application comes to an agent, uses it and leaves nothing behind. Its names, token, session, address and connections are new. */
export class Visit {
  private readonly name: string;
  private readonly token = randomUUID();
  private readonly headers = { 'x-consul-token': this.token };
  private readonly https: Pool;
  private readonly grpc = new GrpcConnections();

  constructor(
    private readonly cluster: Cluster,
    private readonly agent: Agent,
    number: number,
  ) {
    this.name = `visitor-${number}`;
    const localAddress = `127.${1 + (number >> 16)}.${(number >> 8) & 255}.${number & 255}`;
    this.https = new Pool({ keepAlive: true, ca: agent.tls.ca, localAddress });
  }

  async run(): Promise<void> {
    const { cluster, name } = this;
    const own = ['key', 'service', 'node', 'query'].map((kind) => `${kind}_prefix "${name}" { policy = "write" }`);
    const Rules = [...own, 'node_prefix "" { policy = "read" }', 'session_prefix "" { policy = "write" }'].join('\n');
    const { ID } = await cluster.manage('PUT /v1/acl/policy', { Name: name, Rules });
    const { AccessorID } = await cluster.manage('PUT /v1/acl/token', { SecretID: this.token, Policies: [{ ID }] });
    try {
      await this.holdLock();
      await this.serve();
      await this.discover();
      await this.send(`GET /v1/kv/${name}/missing`, undefined, [404]);
      await this.send(`GET /v1/kv/foreign/${name}`, undefined, [403]);
      await this.send(`GET /v1/kv/${name}`, undefined, [403], randomUUID());
    } finally {
      this.https.destroy();
      this.grpc.close();
    }
    await cluster.manage(`DELETE /v1/acl/token/${AccessorID}`);
    await cluster.manage(`DELETE /v1/acl/policy/${ID}`);
  }

  private async holdLock(): Promise<void> {
    const key = `/v1/kv/${this.name}/lock`;
    const { ID } = await this.send('PUT /v1/session/create', {
      Name: this.name,
      TTL: '1h',
      Behavior: 'delete',
      LockDelay: '1ms',
    });
    await this.send(`PUT ${key}?acquire=${ID}`, this.name);
    const [{ ModifyIndex }] = await this.send(`GET ${key}`);
    // A blocking query may also return early.
    const deletion = this.send(`GET ${key}?index=${ModifyIndex}`, undefined, [200, 404]);
    await this.watch('tribune.kv.v1.KV/Watch', { prefix: `${this.name}/` });
    await this.send(`PUT /v1/session/renew/${ID}`);
    await Promise.all([this.send(`PUT /v1/session/destroy/${ID}`), deletion]);
  }

  private async serve(): Promise<void> {
    const Name = `${this.name}-local`;
    const service = { Name, Port: 80, Check: { TTL: '1h' }, Connect: { SidecarService: { Check: { TTL: '1h' } } } };
    await this.send('PUT /v1/agent/service/register', service);
    await this.send(`PUT /v1/agent/check/pass/service:${Name}?note=${Name}`);
    const proxy = { id: `${Name}-sidecar-proxy`, metadata: {} };
    expect(await proxyResources(this.grpc, this.agent, this.headers, proxy)).toMatchObject({ status: 200 });
    await this.send(`PUT /v1/agent/service/deregister/${Name}`);
  }

  private async discover(): Promise<void> {
    const { name, agent } = this;
    const Service = { Service: name, Port: 80, Tags: [name], Meta: { [name]: name } };
    await this.send('PUT /v1/catalog/register', { Node: name, Address: '192.0.2.1', Service });
    for (const query of ['passing', 'passing', 'cached', `filter=${encodeURIComponent(`"${name}" in Service.Tags`)}`])
      await this.send(`GET /v1/health/service/${name}?${query}`);
    await this.watch('tribune.catalog.v1.Catalog/Watch', { service: name });
    const { ID } = await this.send('POST /v1/query', { Name: name, Service: { Service: name } });
    await this.send(`GET /v1/query/${name}/execute`);
    expect((await queryDns(agent, { name: `${name}.service.consul`, type: 'SRV' }, 'TCP')).status).toBe(200);
    expect((await queryDns(agent, { name: `no-${name}.node.consul`, type: 'A' }, 'UDP')).status).toBe(404);
    await this.send(`DELETE /v1/query/${ID}`);
    await this.send('PUT /v1/catalog/deregister', { Node: name });
  }

  /** Opens a stream, and abandons it after its first message. */
  private async watch(method: string, message: object): Promise<void> {
    expect(await this.grpc.send(this.agent, method, this.headers, message)).toMatchObject({ status: 200 });
  }

  private async send(line: string, body?: unknown, statuses = [200], token = this.token): Promise<any> {
    const [method, path] = line.split(' ');
    const options = { method, agent: this.https, headers: { 'x-consul-token': token } };
    const sent = request(`https://127.0.0.1:${this.agent.ports.https}${path}`, options).end(JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const content = await text(response);
    const status = response.statusCode!;
    if (!statuses.includes(status)) throw new Error(`${line} on ${this.agent.name}: ${status} ${content}`);
    return status === 200 && content !== '' ? JSON.parse(content) : undefined;
  }
}
