import {
  KINDS,
  type DeltaRequest,
  type DeltaResponse,
  type Kind,
  type Resource,
  type ResourceSet,
} from '../delta/messages';
import { canStandIn, isGuess } from '../delta/versions';

type Kept = readonly [name: string, version: string, base64: string];
type Resources = Record<Kind, Map<string, Kept>>;

/** The agent keeps no larger configuration. */
const BYTES_MAX = 4 << 20;

const byKind = <T>(make: (at: number) => T): Record<Kind, T> =>
  Object.fromEntries(KINDS.map((kind, at) => [kind, make(at)])) as Record<Kind, T>;

const nothing = (): Resources => byKind(() => new Map());

/** Reads {@link AppliedResources.text}. All of it is provisional, because a running proxy can have something newer. */
export function resourcesIn(text: string): ResourceSet {
  const lists = JSON.parse(text) as readonly (readonly Kept[])[];
  const read = ([name, version, base64]: Kept): [string, Resource] => [
    name,
    { version, bytes: Buffer.from(base64, 'base64'), parts: [], isProvisional: true },
  ];
  return byKind((at) => new Map(lists[at]!.map(read)));
}

/** The resources that one Envoy has acknowledged, as the messages between it and a server show them. */
export class AppliedResources {
  private resources = nothing();
  private readonly awaited = new Map<Kind, DeltaResponse>();
  private bytes = 0;
  private encoded: string | undefined;
  private hasListeners = false;

  /** @param earlier returns what the agent has kept of this proxy so far */
  constructor(private readonly earlier: () => ResourceSet | undefined) {}

  get isTooLarge(): boolean {
    return this.bytes > BYTES_MAX;
  }

  /** Envoy asks for listeners when it has its clusters. */
  get isComplete(): boolean {
    return this.hasListeners && this.awaited.size === 0;
  }

  /** It contains private keys. */
  get text(): string {
    return (this.encoded ??= JSON.stringify(KINDS.map((kind) => [...this.resources[kind].values()])));
  }

  /** Returns what to pass on: where the server can only guess, the proxy gets what it had before. */
  sent(given: DeltaResponse): DeltaResponse {
    const guesses = [...given.changed].filter(([, { version }]) => isGuess(version));
    const earlier = guesses.length > 0 ? this.earlier()?.[given.kind] : undefined;
    const better = guesses.flatMap(([name, guess]): [string, Resource][] => {
      const had = earlier?.get(name);
      if (!had || isGuess(had.version)) return [];
      const fits = given.kind === 'clusters' ? canStandIn(had.version, guess.version) : !this.isClusterGuessed(name);
      return fits ? [[name, had]] : [];
    });
    const response = better.length > 0 ? { ...given, changed: new Map([...given.changed, ...better]) } : given;
    this.awaited.set(response.kind, response);
    return response;
  }

  /** Takes over what a reconnecting Envoy has. Returns the versions of which the agent has no copy. */
  inherit({ kind, initialVersions }: DeltaRequest): ReadonlyMap<string, string> {
    const earlier = initialVersions.size > 0 ? this.earlier()?.[kind] : undefined;
    const lacking = new Map<string, string>();
    for (const [name, version] of initialVersions) {
      const resource = earlier?.get(name);
      if (resource?.version === version) this.put(kind, name, resource);
      else lacking.set(name, version);
    }
    return lacking;
  }

  /** Returns whether the request answers a response. */
  received({ kind, nonce, error, unsubscribe }: DeltaRequest): boolean {
    const response = this.awaited.get(kind);
    if (response?.nonce === nonce) {
      this.awaited.delete(kind);
      this.hasListeners ||= kind === 'listeners';
      if (error === undefined) this.apply(response);
    }
    for (const name of unsubscribe) this.put(kind, name, undefined);
    return response?.nonce === nonce;
  }

  private isClusterGuessed(name: string): boolean {
    return isGuess(
      this.awaited.get('clusters')?.changed.get(name)?.version ?? this.resources.clusters.get(name)?.[1] ?? '',
    );
  }

  private apply({ kind, changed, removed }: DeltaResponse): void {
    for (const name of removed) this.put(kind, name, undefined);
    for (const [name, resource] of changed) this.put(kind, name, resource);
  }

  private put(kind: Kind, name: string, resource: Resource | undefined): void {
    if (this.isTooLarge) return;
    const resources = this.resources[kind];
    const base64 = resource ? Buffer.from(resource.bytes).toString('base64') : '';
    this.bytes += base64.length - (resources.get(name)?.[2].length ?? 0);
    this.encoded = undefined;
    if (resource) resources.set(name, [name, resource.version, base64]);
    else resources.delete(name);
    if (this.bytes > BYTES_MAX) this.resources = nothing();
  }
}
