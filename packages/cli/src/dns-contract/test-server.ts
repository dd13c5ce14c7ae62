import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isSea } from 'node:sea';
import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { RESPONSE_MS } from '@tribune/agent-client/time-limits';
import { issue, newPrivateKey, selfSign } from '@tribune/formats/x509';
import { validFor } from '../commands/tls/pem-files';
import type { Programs } from './programs';
import { LOOPBACK } from './relay';
import { retry, type Patience } from './retry';
import type { Site } from './site';

export const SERVER_PORTS = ['http', 'grpc_tls', 'server', 'serf_lan', 'serf_wan'] as const;
export type ServerPorts = Readonly<Record<(typeof SERVER_PORTS)[number], number>>;

const LIMIT = { silenceMsMax: RESPONSE_MS };
const POLICY = { Name: 'namespaces', Rules: 'namespace_prefix "" { service_prefix "" { policy = "read" } }' };

/** A temporary server with default-deny ACLs and tenants, whose gRPC port demands a client certificate. */
export class TestServer {
  readonly client: HttpClient;
  private readonly managementToken = randomUUID();

  constructor(
    private readonly directory: string,
    private readonly site: Site,
    readonly ports: ServerPorts,
    private readonly gatewayToken = { AccessorID: randomUUID(), SecretID: randomUUID() },
  ) {
    const flags = { 'http-addr': `${LOOPBACK}:${ports.http}`, token: this.managementToken };
    this.client = new HttpClient(readSettings(flags, {}));
  }

  /** The variables with a gateway's token and certificate. */
  get credentials(): Record<string, string> {
    return {
      TRIBUNE_DNS_TOKEN_FILE: this.pathOf('dns.token'),
      TRIBUNE_TLS_CA_FILE: this.pathOf('ca.pem'),
      TRIBUNE_TLS_CERT_FILE: this.pathOf('client.pem'),
      TRIBUNE_TLS_KEY_FILE: this.pathOf('client-key.pem'),
      TRIBUNE_TLS_SERVER_NAME: this.nameOf('server'),
    };
  }

  /** Returns the server of another datacenter, which accepts the same token of the gateway. */
  inDatacenter(datacenter: string, ports: ServerPorts): TestServer {
    return new TestServer(this.directory, { ...this.site, datacenter }, ports, this.gatewayToken);
  }

  async start(programs: Programs, patience: Patience): Promise<void> {
    await this.writeCertificates();
    this.write('dns.token', this.gatewayToken.SecretID);
    this.write('server.json', JSON.stringify(this.configuration()));
    // The single executable needs no script.
    const program = isSea() ? [process.execPath] : [process.execPath, process.argv[1]!];
    const argv = [...program, 'agent', '-dev', `-config-file=${this.pathOf('server.json')}`];
    const output = programs.start('temporary server', argv, { TRIBUNE_CLOUD_METADATA: 'off' });
    if (!(await retry(() => this.isReady().catch(() => false), Boolean, patience)))
      throw new Error(`the temporary server did not get ready\n${output()}`);
    const token = {
      ...this.gatewayToken,
      Policies: [{ Name: POLICY.Name }],
      TemplatedPolicies: [{ TemplateName: 'builtin/dns' }],
    };
    await this.client.tell('PUT /v1/acl/policy', {}, { ...LIMIT, body: JSON.stringify(POLICY) });
    await this.client.tell('PUT /v1/acl/token', {}, { ...LIMIT, body: JSON.stringify(token) });
  }

  /** Resolves when this server forwards requests to the datacenter of the other. */
  async federate({ ports, site }: TestServer, patience: Patience): Promise<void> {
    await this.client.tell(
      'PUT /v1/agent/join/{address}',
      { address: `${LOOPBACK}:${ports.serf_wan}`, wan: '1' },
      LIMIT,
    );
    const read = (): Promise<unknown> =>
      this.client.ask('GET /v1/status/leader', { dc: site.datacenter }, LIMIT).catch(() => false);
    if (!(await retry(read, Boolean, patience))) throw new Error('the temporary servers did not reach each other');
  }

  deleteGatewayToken(): Promise<void> {
    return this.client.tell('DELETE /v1/acl/token/{accessor}', { accessor: this.gatewayToken.AccessorID }, LIMIT);
  }

  private async isReady(): Promise<boolean> {
    return (
      (await this.client.ask('GET /v1/operator/tenancy', {}, LIMIT)).Enabled &&
      (await this.client.ask('GET /v1/catalog/nodes', {}, LIMIT)).length > 0
    );
  }

  private configuration(): object {
    const [ca_file, cert_file, key_file] = ['ca.pem', 'server.pem', 'server-key.pem'].map((name) => this.pathOf(name));
    return {
      node_name: 'server',
      datacenter: this.site.datacenter,
      log_level: 'warn',
      ports: { ...this.ports, dns: -1, grpc: -1 },
      tenancy: { enabled: true },
      tls: { grpc: { ca_file, cert_file, key_file, verify_incoming: true } },
      acl: { enabled: true, default_policy: 'deny', tokens: { initial_management: this.managementToken } },
    };
  }

  private async writeCertificates(): Promise<void> {
    const privateKey = newPrivateKey();
    const certificate = await selfSign({ ...validFor(1), commonName: 'Temporary CA', isAuthority: true }, privateKey);
    this.write('ca.pem', certificate);
    for (const role of ['server', 'client'] as const) {
      const [key, name] = [newPrivateKey(), this.nameOf(role)];
      const content = { ...validFor(1), commonName: name, dnsNames: [name], usages: [`${role}Auth` as const] };
      this.write(`${role}.pem`, await issue(content, key, { certificate, privateKey }));
      this.write(`${role}-key.pem`, key);
    }
  }

  private nameOf(role: string): string {
    return `${role}.${this.site.datacenter}.${this.site.domain}`;
  }

  private pathOf(name: string): string {
    return join(this.directory, `${this.site.datacenter}-${name}`);
  }

  private write(name: string, text: string): void {
    writeFileSync(this.pathOf(name), text, { mode: 0o600 });
  }
}
