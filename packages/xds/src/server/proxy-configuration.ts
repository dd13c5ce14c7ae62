import { enforce, write, type Grant } from '@tribune/acl';
import type { Logger, Random } from '@tribune/platform';
import { identityOf, proxyState, type ProxyState, type Sources } from '@tribune/mesh';
import { displayName, localName, partitionOfName, readable } from '@tribune/model';
import type { CatalogApi } from '@tribune/protocol';
import { ResourceEncoder } from '../codec/resource-encoder';
import type { ResourceSet } from '../delta/messages';
import { certificatesNeeded, type CertificateOwner } from '../resources/certificates';
import { resourcesOf } from '../resources/resources';
import { FollowedState, type StateCollaborators } from './followed-state';
import { HeldCertificates, type LeafSource } from './held-certificates';
import { RemoteInstances } from './remote-instances';

export interface XdsCollaborators extends StateCollaborators {
  readonly leaves: LeafSource;
  /** Also passes on questions to other datacenters. */
  readonly catalogFor: (token: () => string) => CatalogApi;
  readonly random: Random;
  readonly logger: Logger;
}

export type XdsOptions = Omit<Sources, 'tables' | 'allTables' | 'remote' | 'revision'>;

/** A proxy, and the token that it shows. */
export interface ProxyKey {
  readonly node: string;
  readonly id: string;
  readonly token: string;
  readonly envoyVersion: string | undefined;
}

/** What one proxy has to be configured with, for as long as it is connected. */
export class ProxyConfiguration {
  private readonly encoder = new ResourceEncoder();
  private readonly state: FollowedState;
  private readonly certificates: HeldCertificates;
  private readonly remote: RemoteInstances;
  private problems = '';

  constructor(
    private readonly proxy: ProxyKey,
    private readonly options: XdsOptions,
    private readonly collaborators: XdsCollaborators,
    signal: AbortSignal,
  ) {
    const { token } = proxy;
    this.state = new FollowedState(token, collaborators, signal, partitionOfName(proxy.node));
    const { changed } = this.state;
    this.certificates = new HeldCertificates(collaborators, token, signal, this.state);
    this.remote = new RemoteInstances(
      collaborators.catalogFor(() => token),
      collaborators,
      signal,
      changed,
    );
  }

  /** Calls `use` with every new configuration. Rejects when the token may not, or no longer, act for the proxy. */
  follow(use: (resources: ResourceSet) => void): Promise<void> {
    return this.state.follow((tables, grant, revision) => {
      this.authorize(grant);
      const sources = {
        ...this.options,
        tables,
        allTables: this.collaborators.view.tables,
        revision,
        remote: this.remote,
      };
      const { state, watchGroups, asked } = proxyState(sources, this.proxy.node, this.proxy.id);
      this.remote.follow(asked);
      const resources = state && this.resources(state, grant);
      if (resources) use(resources);
      return watchGroups;
    });
  }

  /** Throws unless the token may present itself as the service of the proxy. */
  private authorize(grant: Grant): void {
    const { node, id } = this.proxy;
    const instance = this.collaborators.view.tables.services.get(node, id);
    if (instance) enforce(grant, write('service', identityOf(instance)));
  }

  /** Returns undefined while a certificate is missing. */
  private resources(state: ProxyState, { authorizer }: Grant): ResourceSet | undefined {
    // All proxies share the certificates, so their source does not ask who may have them.
    const mayPresent = ({ service }: CertificateOwner): boolean =>
      authorizer.allows(localName(service) === '' ? 'mesh' : 'service', 'write', service);
    const needed = certificatesNeeded(state);
    const certificates = this.certificates.of(needed.filter(mayPresent));
    if (!certificates) return undefined;
    const refused = needed.filter((owner) => !mayPresent(owner)).map(refusal);
    const { resources, problems } = this.encoder.encode(resourcesOf(state, certificates, this.proxy.envoyVersion));
    this.report([...state.problems, ...refused, ...problems].join('; '));
    return resources;
  }

  private report(problems: string): void {
    const { id } = this.proxy;
    if (problems !== '' && problems !== this.problems)
      this.collaborators.logger.warn('a part of the configuration of a proxy has no effect', {
        proxy: displayName(id),
        problems: readable(problems),
      });
    this.problems = problems;
  }
}

const refusal = ({ service }: CertificateOwner): string =>
  localName(service) === ''
    ? 'the token lacks mesh:write, which services with HTTP need to be exported'
    : `the token lacks service:write on ${JSON.stringify(displayName(service))}, so the gateway does not lead to it`;
