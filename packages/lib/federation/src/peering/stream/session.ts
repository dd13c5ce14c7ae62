import type { PeerMessage, PeerResources } from '@tribune/protocol';

export type ResourceType = keyof PeerResources;

/** Something that this side exports. One of the same type and id takes its place. */
export interface OwnResource {
  readonly type: ResourceType;
  readonly id: string;
  readonly value: Buffer;
}

/** Something that the other side exports. It must be stored, and then answered with its nonce. */
export interface HeardResource extends OwnResource {
  readonly nonce: string;
}

export type SentMessage = Partial<PeerMessage>;

/** What a message means for who has the stream. */
export interface Heard {
  readonly answers?: readonly SentMessage[];
  readonly resource?: HeardResource;
  /** The other side has deleted the peering. */
  readonly isTerminated?: boolean;
  /** The other side could not store something. It gets it again with the next stream only. */
  readonly refusal?: string;
  /** The other side does not keep to the protocol, so the stream must end. */
  readonly violation?: string;
}

const PREFIX = 'type.googleapis.com/hashicorp.consul.internal.';
const URLS: Readonly<Record<ResourceType, string>> = {
  PeeringTrustBundle: `${PREFIX}peering.PeeringTrustBundle`,
  PeeringServerAddresses: `${PREFIX}peering.PeeringServerAddresses`,
  ExportedService: `${PREFIX}peerstream.ExportedService`,
  ExportedServiceList: `${PREFIX}peerstream.ExportedServiceList`,
};
const TYPES: ReadonlyMap<string, ResourceType> = new Map(
  Object.entries(URLS).map(([type, url]) => [url, type as ResourceType]),
);

/** In this order: services can be called only by those who trust their certificates. */
const OF_ACCEPTOR: readonly ResourceType[] = ['PeeringTrustBundle', 'PeeringServerAddresses'];
const OF_BOTH: readonly ResourceType[] = ['ExportedService', 'ExportedServiceList'];

const UPSERT = 'OPERATION_UPSERT';
/** gRPC's status INTERNAL. */
const INTERNAL = 13;

/** Milliseconds. */
const HEARTBEAT_MS = 15_000;
const SILENCE_MS_MAX = 120_000;

/** The dialer names the peering by the id that the acceptor has given it. */
export type Role =
  | { readonly kind: 'acceptor' }
  | { readonly kind: 'dialer'; readonly peerId: string; readonly secret: string; readonly datacenter: string };

/** One stream between two peered clusters, as a deterministic machine: messages and times in, messages out. */
export class PeerSession {
  private readonly asked = new Set<ResourceType>();
  private readonly sent = new Map<string, Buffer>();
  private own: readonly OwnResource[] = [];
  private nonce = 0;
  private beatenMs: number;
  private heardMs: number;

  constructor(
    private readonly role: Role,
    nowMs: number,
  ) {
    this.beatenMs = nowMs;
    this.heardMs = nowMs;
  }

  /** What this side says first. */
  begin(): readonly SentMessage[] {
    const { role } = this;
    if (role.kind === 'acceptor') return ['PeeringTrustBundle' as const, ...OF_BOTH].map((type) => ask(type, ''));
    const Remote = { Partition: '', Datacenter: role.datacenter };
    const open = { open: { PeerID: role.peerId, StreamSecretID: role.secret, Remote } };
    return [open, ...[...OF_ACCEPTOR, ...OF_BOTH].map((type) => ask(type, role.peerId))];
  }

  hear(message: PeerMessage, nowMs: number): Heard {
    if (message.heartbeat) this.heardMs = nowMs;
    if (message.request) return this.hearRequest(message.request);
    if (message.response) return hearResponse(message.response);
    if (message.terminated) return { isTerminated: true };
    return message.open ? { violation: 'the stream has been opened already' } : {};
  }

  /** The answer to a resource. Nobody sends it again after a problem. */
  answer({ type, nonce }: HeardResource, problem?: string): SentMessage {
    const Error = problem === undefined ? null : { code: INTERNAL, message: problem };
    return { request: { PeerID: '', ResponseNonce: nonce, ResourceURL: URLS[type], Error } };
  }

  /** Everything that this side exports now. The result is what the other side has asked for, and does not have yet. */
  export(own: readonly OwnResource[]): readonly SentMessage[] {
    const keys = new Set(own.map(keyOf));
    for (const key of this.sent.keys()) if (!keys.has(key)) this.sent.delete(key);
    this.own = own;
    return this.news();
  }

  /** Call it every second or so. */
  tick(nowMs: number): { readonly sent: readonly SentMessage[]; readonly isSilent: boolean } {
    const isSilent = nowMs - this.heardMs >= SILENCE_MS_MAX;
    if (nowMs - this.beatenMs < HEARTBEAT_MS) return { sent: [], isSilent };
    this.beatenMs = nowMs;
    return { sent: [{ heartbeat: {} }], isSilent };
  }

  private hearRequest({ ResourceURL, ResponseNonce, Error }: NonNullable<PeerMessage['request']>): Heard {
    const type = TYPES.get(ResourceURL);
    // A later version may have further types.
    if (!type) return {};
    if (this.asked.has(type)) return Error ? { refusal: `${type}: ${Error.message}` } : {};
    if (ResponseNonce !== '' || Error) return { violation: `${type} is answered, but nobody has asked for it` };
    this.asked.add(type);
    return { answers: this.news() };
  }

  private news(): readonly SentMessage[] {
    const news = this.own.filter((one) => this.asked.has(one.type) && !this.sent.get(keyOf(one))?.equals(one.value));
    return news.map((one) => {
      this.sent.set(keyOf(one), one.value);
      const ResourceURL = URLS[one.type];
      const Nonce = (++this.nonce).toString(16).padStart(8, '0');
      const Resource = { type_url: ResourceURL, value: one.value };
      return { response: { Nonce, ResourceURL, ResourceID: one.id, Resource, operation: UPSERT } };
    });
  }
}

const keyOf = ({ type, id }: OwnResource): string => `${type}/${id}`;

const ask = (type: ResourceType, PeerID: string): SentMessage => ({
  request: { PeerID, ResponseNonce: '', ResourceURL: URLS[type], Error: null },
});

function hearResponse(response: NonNullable<PeerMessage['response']>): Heard {
  const { Nonce: nonce, ResourceURL, ResourceID: id, Resource } = response;
  const type = TYPES.get(ResourceURL);
  // Nothing that this side has asked for.
  if (!type) return {};
  if (nonce === '') return { violation: `${type} has no nonce` };
  if (Resource && Resource.type_url !== ResourceURL)
    return { violation: `${type} contains something else: ${Resource.type_url}` };
  // Without content there is no value, or no resource at all.
  return { resource: { type, id, nonce, value: Resource?.value ?? Buffer.alloc(0) } };
}
