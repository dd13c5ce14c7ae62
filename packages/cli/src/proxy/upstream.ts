import { createServer, type Socket } from 'node:net';
import type { PeerCertificate } from 'node:tls';
import { tenantPath } from '@tribune/agent-client/tenancy';
import { joinHostPort } from '@tribune/platform';
import type { Upstream } from './configuration';
import { dialTls } from './dial';
import type { Identity } from './identity';
import { Listener, type ListenerPorts, type ProxyPort } from './listener';
import { isIdentityOf, uriOf, type Identified } from './spiffe';
import { within } from './within';

/** Connects the application to instances of another service. */
export class UpstreamPort implements ProxyPort {
  private readonly listener: Listener;

  constructor(
    private readonly upstream: Upstream,
    private identity: Identity,
    private readonly ports: ListenerPorts,
  ) {
    const { listen, isQuery, name, connectMs } = upstream;
    const destination = `${isQuery ? 'prepared_query' : 'service'}:${name}`;
    this.listener = new Listener({
      ...{ name: `${joinHostPort(listen.host, listen.port)}->${destination}`, listen },
      ...{ server: createServer({ allowHalfOpen: true, noDelay: true }), event: 'connection' },
      dial: (_, signal) => within(connectMs, signal, (limited) => this.connect(limited)),
      logger: ports.logger.child('upstream'),
    });
  }

  open(): Promise<void> {
    return this.listener.open();
  }

  renew(identity: Identity): void {
    this.identity = identity;
  }

  close(): void {
    this.listener.close();
  }

  private async connect(signal: AbortSignal): Promise<Socket> {
    const { api, logger } = this.ports;
    const { address, ...expected } = await api.instanceOf(this.upstream, signal);
    logger.debug('resolved service instance', { address: joinHostPort(address.host, address.port), ...expected });
    const checkServerIdentity = (_: string, { subjectaltname }: PeerCertificate): Error | undefined =>
      mismatch(subjectaltname, expected);
    return dialTls(address, { secureContext: this.identity.context, checkServerIdentity }, signal);
  }
}

/** Another program may have taken over the address of the instance. */
function mismatch(subjectAltName: string | undefined, expected: Identified): Error | undefined {
  const uri = uriOf({ subjectAltName }) ?? '';
  return isIdentityOf(uri, expected)
    ? undefined
    : new Error(
        `peer certificate mismatch got ${uri}, want ${tenantPath(expected.service, expected)} in ${expected.datacenter}`,
      );
}
