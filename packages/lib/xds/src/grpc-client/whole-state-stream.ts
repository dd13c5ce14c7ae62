import { KINDS, type Kind, type Resource, type ResourceSet } from '../delta/messages';

/** `DiscoveryRequest`: a subscription, an answer to a response, or both. */
export interface WholeRequest {
  readonly kind: Kind;
  /** Everything that the client wants of this kind. */
  readonly names: readonly string[];
  /** Of the response that it answers, or ''. */
  readonly nonce: string;
}

/** `DiscoveryResponse`. */
export interface WholeResponse {
  readonly kind: Kind;
  readonly nonce: string;
  readonly resources: readonly Resource[];
}

interface Subscription {
  names: readonly string[];
  /** Of the last response. */
  nonce: string;
  isWaiting: boolean;
  /** Names and versions in the last response. */
  content: string | undefined;
}

/**
 * The protocol that gRPC clients speak, with one of them and without connections: each response has everything that the client wants
 * of one kind.
 */
export class WholeStateStream {
  private readonly subscriptions = new Map<Kind, Subscription>();
  private resources: ResourceSet | undefined;
  private count = 0;

  /** What the client wants of this kind. */
  names(kind: Kind): readonly string[] {
    return this.subscriptions.get(kind)?.names ?? [];
  }

  /** Everything that the client may ask for, from now on. */
  replace(resources: ResourceSet): void {
    this.resources = resources;
  }

  /** Sends nothing until the next configuration, which has what the client wants now. */
  hold(): void {
    this.resources = undefined;
  }

  receive({ kind, names, nonce }: WholeRequest): void {
    const known = this.subscriptions.get(kind);
    // A newer response is under way: its answer says again what the client wants.
    if (known && known.nonce !== nonce) return;
    this.subscriptions.set(kind, { nonce, content: known?.content, names, isWaiting: false });
  }

  /** The next response, if there is one to send now. Call it until there is none. */
  next(): WholeResponse | undefined {
    for (const kind of KINDS) {
      const subscription = this.subscriptions.get(kind);
      const response = subscription && this.resources && this.response(kind, subscription, this.resources[kind]);
      if (response) return response;
    }
    return undefined;
  }

  private response(
    kind: Kind,
    subscription: Subscription,
    all: ReadonlyMap<string, Resource>,
  ): WholeResponse | undefined {
    if (subscription.isWaiting) return undefined;
    const { names } = subscription;
    const content = JSON.stringify(names.map((name) => [name, all.get(name)?.version]));
    if (content === subscription.content) return undefined;
    const nonce = String(++this.count);
    Object.assign(subscription, { nonce, content, isWaiting: true });
    return { kind, nonce, resources: names.flatMap((name) => all.get(name) ?? []) };
  }
}
