import {
  ChainError,
  compileChain,
  isHttpLike,
  ROUTING_KINDS,
  type DiscoveryChain,
  type Target,
} from '@tribune/config-entry';
import type { PeerMesh, PeerService } from '@tribune/model';
import type { WatchKey } from '@tribune/state-store';
import { DEFAULT_NAME, type StoredName } from '@tribune/tenancy';
import { readingOf, type Configuration } from '../configuration';
import { endpointOf, type Endpoint } from '../endpoint/endpoint';
import { acceptingHere, acceptingInstances, isInMesh } from '../endpoint/gateways';
import { RecordedCatalog } from '../recorded-catalog';
import type { Recorder } from '../results';
import type { Sources } from '../sources';
import { trustIn, type Trust } from '../trust';

/** What peered clusters are told about the mesh of this one. */
export class ExportedMesh {
  readonly configuration: Configuration;
  readonly catalog: RecordedCatalog;
  private readonly recorder: Recorder;
  private readonly trust: Trust;

  constructor(
    private readonly sources: Pick<Sources, 'tables' | 'datacenter'>,
    partition = DEFAULT_NAME,
  ) {
    const { recorder, configuration } = readingOf({ tables: sources.tables }, partition);
    this.recorder = recorder;
    this.configuration = configuration;
    this.catalog = new RecordedCatalog(sources, recorder, partition);
    this.trust = trustIn(this.configuration);
  }

  /** Services that only entries define, which send their requests to others. */
  get virtualServices(): readonly StoredName[] {
    const { entries } = this.configuration;
    return [...new Set(ROUTING_KINDS.flatMap((kind) => entries.ofKind(kind)).map(({ Name }) => Name))];
  }

  /** How a peer reaches the services. */
  contactFor(peer: string): Omit<PeerMesh, 'services'> {
    return { datacenter: this.sources.datacenter, ...this.trust, ownName: peer, gateways: this.gateways(true) };
  }

  /** The mesh gateways; `isRemote`: as seen from elsewhere. */
  gateways(isRemote: boolean): readonly Endpoint[] {
    return this.catalog.meshGateways().map((gateway) => endpointOf(gateway, { isRemote }));
  }

  /** With each change of what was read here, one of these rows has changed. */
  get watch(): readonly WatchKey[] {
    return this.recorder.whole.watchGroups.flat();
  }

  /** The same as {@link service}, with its health, and the same object as long as nothing has changed that it follows from. */
  knownService(name: StoredName): PeerService | undefined {
    return this.configuration.once(`service for peers ${name}`, () => {
      const service = this.service(name);
      return service && !this.canAnswer(name) ? { ...service, isDown: true } : service;
    });
  }

  /** Undefined for a service outside of the mesh. */
  service(name: StoredName): PeerService | undefined {
    const chain = isInMesh(name, this) ? this.chain(name) : undefined;
    if (!chain) return undefined;
    const others = isHttpLike(chain.protocol) ? [] : this.otherTargets(chain);
    return { name, protocol: chain.protocol, ...(others.length > 0 && { others }) };
  }

  /** Whether the gateways have somebody to pass requests to. What is elsewhere counts, as it is not known here. */
  private canAnswer(name: StoredName): boolean {
    const isElsewhere = ({ service, datacenter, peer }: Target): boolean =>
      peer !== '' || !this.configuration.isOwn(service) || datacenter !== this.sources.datacenter;
    return [...(this.chain(name)?.targets.values() ?? [])].some(
      (target) =>
        isElsewhere(target) ||
        acceptingInstances(target.service, this).some((instance) => endpointOf(instance).isHealthy),
    );
  }

  /** Nothing can be reached by a chain that is wrong. */
  private chain(service: StoredName): DiscoveryChain | undefined {
    const { datacenter } = this.sources;
    try {
      return compileChain(
        { service, datacenter, trustDomain: this.trust.trustDomain, ignoresGroups: true },
        this.configuration.entries,
      );
    } catch (error) {
      if (error instanceof ChainError) return undefined;
      throw error;
    }
  }

  private otherTargets({ targets, service }: DiscoveryChain): readonly StoredName[] {
    const own = [...targets.values()].filter(
      (one) => one.datacenter === this.sources.datacenter && this.configuration.isOwn(one.service),
    );
    const answering = own.map((target) => acceptingHere(target.service, this).service);
    return [...new Set(answering)].filter((name) => name !== service);
  }
}
