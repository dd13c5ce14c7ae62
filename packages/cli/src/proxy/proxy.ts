import type { HttpClient } from '@tribune/agent-client/http-client';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { AgentApi } from './agent-api';
import { RETRY_MAX_MS, type ProxyConfiguration } from './configuration';
import { followIdentity, type Identity } from './identity';
import { InboundPort } from './inbound';
import type { ListenerPorts, ProxyPort } from './listener';
import { UpstreamPort } from './upstream';

export interface ProxyCollaborators {
  readonly client: HttpClient;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The proxy of one service: ports as configured, with the certificate of the service. */
export class Proxy {
  private readonly ports = new Map<string, ProxyPort>();
  private configuration: ProxyConfiguration | undefined;
  private identity: Identity | undefined;
  /** Ends with the service whose certificate is followed. */
  private following = new AbortController();

  constructor(private readonly collaborators: ProxyCollaborators) {}

  /** Ports that stay the same keep their connections. */
  configure(configuration: ProxyConfiguration): void {
    const isOther = configuration.service !== this.configuration?.service;
    if (isOther) this.close();
    this.configuration = configuration;
    if (isOther) this.follow(configuration.service);
    else this.openPorts();
  }

  close(): void {
    this.following.abort();
    this.following = new AbortController();
    this.identity = undefined;
    for (const port of this.ports.values()) port.close();
    this.ports.clear();
  }

  private follow(service: string): void {
    const { client, clock, logger } = this.collaborators;
    const { signal } = this.following;
    const onError = (error: string, retryMs: number): void =>
      logger.error('cannot get certificates', { service, error, retry: `${retryMs / 1_000}s` });
    followIdentity(service, { client, clock, signal, retryMaxMs: RETRY_MAX_MS, onError }, (identity) =>
      this.use(identity),
    ).catch((error: unknown) => logger.error('cannot use the certificates', { service, error: messageOf(error) }));
  }

  private use(identity: Identity): void {
    if (!this.identity) this.collaborators.logger.info('proxy is ready to serve', { uri: identity.uri });
    this.identity = identity;
    for (const port of this.ports.values()) port.renew(identity);
    this.openPorts();
  }

  /** Until there is a certificate, nobody can connect. */
  private openPorts(): void {
    if (!this.identity) return;
    const wanted = this.wanted(this.identity);
    for (const [key, port] of this.ports) {
      if (wanted.has(key)) continue;
      port.close();
      this.ports.delete(key);
    }
    for (const [key, make] of wanted) {
      if (this.ports.has(key)) continue;
      const port = make();
      this.ports.set(key, port);
      void port.open();
    }
  }

  /** By what distinguishes them. */
  private wanted(identity: Identity): ReadonlyMap<string, () => ProxyPort> {
    const { service, inbound, upstreams } = this.configuration!;
    const { client, logger } = this.collaborators;
    const ports: ListenerPorts = { api: new AgentApi(client), logger };
    const wanted = new Map<string, () => ProxyPort>();
    if (inbound) wanted.set(JSON.stringify(inbound), () => new InboundPort(service, inbound, identity, ports));
    for (const one of upstreams) wanted.set(JSON.stringify(one), () => new UpstreamPort(one, identity, ports));
    return wanted;
  }
}
