import { canReadEntry, enforce, may, toRead, toWrite, type Authorizer, type Grant } from '@tribune/acl';
import {
  identityOf,
  proxyState,
  refreshLiveValues,
  type ProxyAccess,
  type ProxyResult,
  type ProxyState,
  type Sources,
} from '@tribune/mesh';
import { partitionOfName } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { displayName, localName, readable, type StoredName } from '@tribune/tenancy';
import { ResourceEncoder } from '../codec/resource-encoder';
import type { ResourceSet } from '../delta/messages';
import { certificatesNeeded, type CertificateOwner } from '../resources/certificates';
import type { ResourceLists } from '../resources/resource-lists';
import { listsOf, named, namedEndpoints } from '../resources/resources';
import { FollowedState, type StateCollaborators } from './followed-state';
import { HeldCertificates, type LeafSource } from './held-certificates';
import { withGuesses, withProvisional } from './provisional';
import { RemoteInstances, type RemoteCollaborators } from './remote-instances';

export interface XdsCollaborators extends StateCollaborators, RemoteCollaborators {
  readonly leaves: LeafSource;
}

export type XdsOptions = Omit<Sources, 'tables' | 'allTables' | 'access' | 'remote' | 'revision' | 'isLive'>;

/** A proxy, and the token that it shows. */
export interface ProxyKey {
  readonly node: StoredName;
  readonly id: StoredName;
  readonly token: string;
  readonly envoyVersion: string | undefined;
}

interface Update extends Pick<ProxyResult, 'watchGroups'> {
  /** This is undefined while the proxy is not registered, or a certificate or an answer is awaited. */
  readonly resources: ResourceSet | undefined;
}

/** This is kept of the last full computation. */
interface Configured extends Pick<ProxyResult, 'watchGroups'>, Pick<ResourceLists, 'endpoints'> {
  readonly tables: ReadTables;
  readonly authorizer: Authorizer;
}

/** What one proxy has to be configured with, for as long as it is connected. */
export class ProxyConfiguration {
  private readonly encoder = new ResourceEncoder();
  private readonly state: FollowedState;
  private readonly certificates: HeldCertificates;
  private readonly remote: RemoteInstances;
  private problems = '';
  private last: Configured | undefined;

  constructor(
    private readonly proxy: ProxyKey,
    private readonly options: XdsOptions,
    private readonly collaborators: XdsCollaborators,
    signal: AbortSignal,
  ) {
    const { token } = proxy;
    const client = { token, origin: { node: displayName(proxy.node), address: '' } };
    const state = (this.state = new FollowedState(client, collaborators, signal, partitionOfName(proxy.node)));
    const inFull = (next: () => void) => (): void => {
      this.last = undefined;
      next();
    };
    const holder = { changed: inFull(state.changed), resume: inFull(state.resume), end: state.end };
    this.certificates = new HeldCertificates(collaborators, token, signal, holder);
    this.remote = new RemoteInstances(token, collaborators, signal, holder);
  }

  /** Calls `use` with every new configuration. Rejects when the token may not, or no longer, act for the proxy. */
  follow(use: (resources: ResourceSet) => void): Promise<void> {
    return this.state.follow((tables, grant, revision, changed) => {
      const { last } = this;
      const isKept =
        last?.tables === tables && last.authorizer === grant.authorizer && refreshLiveValues(changed, revision);
      const { resources, watchGroups } =
        (isKept && this.withNewEndpoints(last)) || this.inFull(tables, grant, revision);
      if (resources) use(resources);
      return watchGroups;
    });
  }

  /** Most changes concern only the instances of upstreams. Problems are left to a full computation, which reports them. */
  private withNewEndpoints(last: Configured): Update | undefined {
    const { resources, problems } = this.encoder.encode({ endpoints: namedEndpoints(last.endpoints) });
    return problems.length === 0 ? { resources, watchGroups: last.watchGroups } : undefined;
  }

  private inFull(tables: ReadTables, grant: Grant, revision: number): Update {
    const { options, remote, proxy } = this;
    this.last = undefined;
    this.authorize(grant);
    const readable = { tables, allTables: this.collaborators.view.tables, access: accessOf(grant.authorizer) };
    const sources = { ...options, ...readable, revision, remote, isLive: true };
    const { state, watchGroups, asked } = proxyState(sources, proxy.node, proxy.id);
    const guess = asked.every((question) => remote.answer(question))
      ? undefined
      : proxyState({ ...sources, remote: withGuesses(remote, sources, grant.authorizer) }, proxy.node, proxy.id);
    remote.follow(guess ? [...asked, ...guess.asked] : asked, grant.authorizer);
    const made = state && this.resources(state, guess?.state, grant);
    if (guess) return { resources: made?.resources, watchGroups: [...watchGroups, ...guess.watchGroups] };
    if (made) this.last = { tables, authorizer: grant.authorizer, watchGroups, endpoints: made.endpoints };
    return { resources: made?.resources, watchGroups };
  }

  /** Throws unless the token may present itself as the service of the proxy. */
  private authorize(grant: Grant): void {
    const { node, id } = this.proxy;
    const instance = this.collaborators.view.tables.services.get(node, id);
    if (instance) enforce(grant, toWrite.service(identityOf(instance)));
  }

  /** Returns undefined while a certificate, the roots or an answer are awaited. */
  private resources(
    state: ProxyState,
    guess: ProxyState | undefined,
    { authorizer }: Grant,
  ): (Pick<Update, 'resources'> & Pick<Configured, 'endpoints'>) | undefined {
    // All proxies share the certificates, so their source does not ask who may have them.
    const mayPresent = ({ service }: CertificateOwner): boolean => may(authorizer, toWrite.identity(service));
    const needed = certificatesNeeded(state);
    const certificates = this.certificates.of(needed.filter(mayPresent));
    if (!certificates || state.roots.length === 0 || this.remote.isAwaiting) return undefined;
    const refused = needed.filter((owner) => !mayPresent(owner)).map(refusal);
    const lists = listsOf(state, certificates, this.proxy.envoyVersion);
    const { resources, problems } = this.encoder.encode(named(lists));
    this.report([...state.problems, ...refused, ...problems].join('; '));
    const guessed = guess && named(listsOf(guess, certificates, this.proxy.envoyVersion));
    return { resources: guessed ? withProvisional(resources, guessed) : resources, endpoints: lists.endpoints };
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

/** Tokens share their tables only if they read the whole catalog of the partition, or have the same authorizer. */
const accessOf = (authorizer: Authorizer): ProxyAccess => ({
  readsCatalog: (resource, name) => may(authorizer, toRead[resource](name)),
  readsEntry: (kind, name) => canReadEntry(authorizer, { kind, name }),
});

const refusal = ({ service }: CertificateOwner): string =>
  localName(service) === ''
    ? 'the token lacks mesh:write, which services with HTTP need to be exported'
    : `the token lacks service:write on ${JSON.stringify(displayName(service))}, so the gateway does not lead to it`;
