import { KINDS, type DeltaRequest, type DeltaResponse, type Kind, type ResourceSet } from './messages';
import { Rejections } from './rejections';
import { Subscription, type Changes } from './subscription';

/** Envoy drops the endpoints of a cluster that it gets again, and the routes of a listener (envoyproxy/envoy#13009). */
const PARTS: { readonly [kind in Kind]?: Kind } = { clusters: 'endpoints', listeners: 'routes' };

/** What uses others goes first. */
const REMOVALS: readonly Kind[] = ['listeners', 'routes', 'clusters', 'endpoints', 'secrets'];

/**
 * The incremental protocol with one Envoy, without connections. New clusters come before the listeners that use them, and old ones
 * go when no listener needs them any more: no request is lost.
 */
export class DeltaStream {
  readonly rejections = new Rejections();
  private readonly subscriptions = new Map<Kind, Subscription>();
  private resources: ResourceSet | undefined;
  private count = 0;

  /** Everything that Envoy may ask for, from now on. */
  replace(resources: ResourceSet): void {
    this.resources = resources;
  }

  receive(request: DeltaRequest): void {
    const { kind, nonce, error } = request;
    const subscription = this.subscriptions.get(kind);
    if (subscription) subscription.change(request);
    else this.subscriptions.set(kind, new Subscription(request));
    const answered = subscription?.answered(nonce);
    if (answered) this.rejections.answered(kind, answered, error);
  }

  /** Returns whether Envoy has subscribed to more names of this kind than a server keeps. */
  wantsTooMany(kind: Kind): boolean {
    return this.subscriptions.get(kind)?.isTooLarge === true;
  }

  /** The next response, if there is one to send now. Call it until there is none. */
  next(): DeltaResponse | undefined {
    const { resources } = this;
    return resources && (this.nextChange(resources) ?? this.nextRemoval(resources));
  }

  private nextChange(resources: ResourceSet): DeltaResponse | undefined {
    for (const kind of KINDS) {
      // Listeners and routes may refer to clusters that are under way.
      if (kind === 'listeners' && this.isWaitingFor('clusters', 'endpoints')) return undefined;
      const response = this.response(kind, (subscription) => ({
        changed: subscription.missing(resources[kind]),
        removed: notComing(kind, subscription.unknown(resources[kind]), resources),
      }));
      if (response) return response;
    }
    return undefined;
  }

  private nextRemoval(resources: ResourceSet): DeltaResponse | undefined {
    for (const kind of REMOVALS) {
      if (this.isWaitingFor(...KINDS)) return undefined;
      const response = this.response(kind, (subscription) => ({
        changed: new Map(),
        removed: notComing(kind, subscription.surplus(resources[kind]), resources),
      }));
      if (response) return response;
    }
    return undefined;
  }

  private isWaitingFor(...kinds: readonly Kind[]): boolean {
    return kinds.some((kind) => this.subscriptions.get(kind)?.isWaiting);
  }

  private response(kind: Kind, changesFor: (subscription: Subscription) => Changes): DeltaResponse | undefined {
    const subscription = this.subscriptions.get(kind);
    if (!subscription || subscription.isWaiting || subscription.isSettled(this.resources![kind])) return undefined;
    const changes = changesFor(subscription);
    if (!subscription.needs(changes)) return undefined;
    const nonce = (++this.count).toString(16).padStart(8, '0');
    subscription.sent(nonce, changes);
    const parts = PARTS[kind];
    if (parts) for (const { parts: names } of changes.changed.values()) this.subscriptions.get(parts)?.dropped(names);
    return { kind, nonce, ...changes };
  }
}

/**
 * Without the names that a cluster or listener needs: another datacenter has not answered yet. Envoy keeps the endpoints that it has,
 * or waits for them.
 */
function notComing(kind: Kind, names: readonly string[], resources: ResourceSet): readonly string[] {
  const whole = KINDS.find((one) => PARTS[one] === kind);
  if (names.length === 0 || !whole) return names;
  const needed = new Set([...resources[whole].values()].flatMap(({ parts }) => parts));
  return names.filter((name) => !needed.has(name));
}
