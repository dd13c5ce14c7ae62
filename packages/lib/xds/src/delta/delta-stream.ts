import { KINDS, type DeltaRequest, type DeltaResponse, type Kind, type ResourceSet } from './messages';
import { culpritOf, Rejections } from './rejections';
import { Salvage, type TrialsOf } from './salvage';
import { Subscription, type Changes } from './subscription';

/** Envoy drops the endpoints of a cluster that it gets again, and the routes of a listener (envoyproxy/envoy#13009). */
const PARTS: { readonly [kind in Kind]?: Kind } = { clusters: 'endpoints', listeners: 'routes' };

const NO_CHANGES: Changes = { changed: new Map(), removed: [] };

/** What uses others goes first. Listeners go with the response that has the new ones. */
const REMOVALS: readonly Kind[] = ['routes', 'clusters', 'endpoints', 'secrets'];

/**
 * The incremental protocol with one Envoy, without connections. New clusters come before the listeners that use them, and old ones
 * go when no listener needs them any more: no request is lost.
 */
export class DeltaStream {
  readonly rejections = new Rejections();
  private readonly subscriptions = new Map<Kind, Subscription>();
  private resources: ResourceSet | undefined;
  /** A reconnecting Envoy can report the version of endpoints or routes that it drops a moment later. */
  private readonly droppedEarly = new Set<Kind>();
  private readonly salvages: { [kind in Kind]?: Salvage } = {};
  private count = 0;

  constructor(private readonly trials: { readonly [kind in Kind]?: TrialsOf } = {}) {}

  /** Everything that Envoy may ask for, from now on. */
  replace(resources: ResourceSet): void {
    this.resources = resources;
    for (const [kind, subscription] of this.subscriptions) subscription.notice(resources[kind]);
  }

  receive(request: DeltaRequest): void {
    const { kind, nonce, error } = request;
    const subscription = this.subscriptions.get(kind);
    if (!subscription) return this.subscribe(request);
    subscription.change(request);
    this.rejections.delete(kind, request.unsubscribe);
    const salvage = this.salvages[kind];
    salvage?.forget(request.unsubscribe);
    const changes = subscription.answered(nonce);
    if (!changes || salvage?.answered(error === undefined)) return;
    if (error === undefined) return this.accepted(kind, changes);
    const culprit = culpritOf(kind, [...changes.changed.keys()], error);
    subscription.rejected(changes, culprit);
    if (culprit === undefined || !subscription.wants(culprit)) return;
    this.rejections.add(kind, culprit, error);
    salvage?.rejected(culprit, changes.changed.get(culprit)!);
  }

  /** Offers the rejected resources again, because the reason can lie outside of them. */
  retry(kinds: readonly Kind[] = KINDS): void {
    for (const { kind, name } of this.rejections.all)
      if (kinds.includes(kind)) this.subscriptions.get(kind)!.resend([name]);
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

  private subscribe(request: DeltaRequest): void {
    const { kind, initialVersions } = request;
    const subscription = new Subscription(request);
    this.subscriptions.set(kind, subscription);
    const trialsOf = this.trials[kind];
    if (trialsOf) this.salvages[kind] = new Salvage(trialsOf, initialVersions);
    if (this.resources) subscription.notice(this.resources[kind]);
    const clusters = this.subscriptions.get('clusters');
    // Envoy asks for no clusters while one of the last stream still waits for its endpoints.
    if (kind === 'endpoints' && !clusters) subscription.resend(initialVersions.keys());
    if (!this.droppedEarly.has(kind)) return;
    const isDropped = (name: string): boolean => this.resources![kind].has(name) && !clusters?.keeps(name);
    subscription.dropped([...initialVersions.keys()].filter(isDropped));
  }

  private accepted(kind: Kind, { changed, removed }: Changes): void {
    this.rejections.delete(kind, changed.keys());
    this.rejections.delete(kind, removed);
    this.salvages[kind]?.accepted(changed);
    this.salvages[kind]?.forget(removed);
    // A listener or route is also invalid while its cluster is missing, or while another listener has its address.
    if (kind === 'clusters' || (kind === 'listeners' && removed.length > 0)) this.retry(['listeners', 'routes']);
  }

  private nextChange(resources: ResourceSet): DeltaResponse | undefined {
    for (const kind of KINDS) {
      // Listeners and routes may refer to clusters that are under way.
      if (kind === 'listeners' && this.isWaitingFor('clusters', 'endpoints')) return undefined;
      const response = this.response(kind, (subscription) => ({
        changed: subscription.missing(resources[kind]),
        // A new listener can have the address of an old one, which Envoy removes first.
        removed:
          kind === 'listeners'
            ? subscription.surplus(resources[kind])
            : notComing(kind, subscription.unknown(resources[kind]), resources),
      }));
      const next = response ?? this.nextTrial(kind, resources);
      if (next) return next;
    }
    return undefined;
  }

  private nextTrial(kind: Kind, resources: ResourceSet): DeltaResponse | undefined {
    const salvage = this.salvages[kind];
    const changed = salvage && !this.isWaitingFor(kind) && salvage.next(resources[kind]);
    if (!changed) return undefined;
    const nonce = this.nextNonce();
    this.subscriptions.get(kind)!.sent(nonce, NO_CHANGES);
    return { kind, nonce, changed, removed: [] };
  }

  private nextNonce(): string {
    return (++this.count).toString(16).padStart(8, '0');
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
    const nonce = this.nextNonce();
    subscription.sent(nonce, changes);
    const parts = PARTS[kind];
    if (parts) for (const { parts: names } of changes.changed.values()) this.dropped(parts, names);
    return { kind, nonce, ...changes };
  }

  private dropped(kind: Kind, names: readonly string[]): void {
    const subscription = this.subscriptions.get(kind);
    if (subscription) subscription.dropped(names);
    else if (names.length > 0) this.droppedEarly.add(kind);
  }
}

/** Omits the names that a cluster or listener needs, but that could not be encoded. Envoy keeps what it has of them. */
function notComing(kind: Kind, names: readonly string[], resources: ResourceSet): readonly string[] {
  const whole = KINDS.find((one) => PARTS[one] === kind);
  if (names.length === 0 || !whole) return names;
  const needed = new Set([...resources[whole].values()].flatMap(({ parts }) => parts));
  return names.filter((name) => !needed.has(name));
}
