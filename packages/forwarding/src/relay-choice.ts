import type { IncomingMessage } from 'node:http';
import { asksForPast, asksForPeer, type KnownReach } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { serverError } from '@tribune/platform/http-error';
import type { Asker } from './passed-call';
import { tokenAbroad } from './token-abroad';
import { DATACENTERS_MAX, passedBy, type RequestRelay } from './request-relay';

export interface RelayOptions {
  readonly datacenter: string;
  /** @default `datacenter` */
  readonly primaryDatacenter?: string;
  readonly translatesWanAddresses: boolean;
}

/** Agents that can answer in the place of this one. */
export interface Relays {
  /** Has servers answer requests that this agent does not answer itself. */
  readonly relay?: () => RequestRelay | undefined;
  /** Has another datacenter answer; undefined if no server of it is known. */
  readonly relayTo?: (datacenter: string) => RequestRelay | undefined;
  /** Has servers answer what is about the servers of all datacenters, for an agent that does not know them. */
  readonly gateway?: RequestRelay;
}

/** To whom a request is passed on, and with which token. */
export interface Passing {
  readonly to: RequestRelay;
  readonly tokenOf: (caller: Asker) => string;
  /** The answer gets WAN addresses. */
  readonly translates: boolean;
}

const DATACENTER_PARAMETERS = new Set(['dc', 'datacenter']);
const ownToken = ({ token }: Asker): string => token;

/** Whether only servers can answer, also where client agents have a copy of the state. */
const isForServers = (reach: KnownReach, query: Query): boolean =>
  reach.answeredBy === 'servers' ||
  asksForPeer(reach, query) ||
  (query.size > 0 && reach.askedOfServers.some((name) => query.has(name)));

/** What the request is about, if all datacenters share it. */
const sharedIn = ({ shared, sharedPast }: KnownReach, query: Query): KnownReach['shared'] =>
  sharedPast && asksForPast(query) ? sharedPast : shared;

/** Decides who answers a request: this agent, a server of its datacenter, or one of another datacenter. */
export class RelayChoice {
  private readonly primaryDatacenter: string;
  private readonly isPrimary: boolean;

  constructor(
    private readonly options: RelayOptions,
    private readonly relays: Relays,
  ) {
    this.primaryDatacenter = options.primaryDatacenter ?? options.datacenter;
    this.isPrimary = this.primaryDatacenter === options.datacenter;
  }

  /** Undefined: this agent. */
  of(reach: KnownReach, query: Query, request: IncomingMessage): Passing | undefined {
    const { relay, relayTo, gateway } = this.relays;
    if (gateway && isForServers(reach, query)) return { to: gateway, tokenOf: ownToken, translates: false };
    const { datacenter } = this.options;
    const shared = sharedIn(reach, query);
    const isOfPrimary = shared === 'configuration' || (shared === 'access' && !this.isPrimary);
    const given = query.size === 0 ? '' : query.get('datacenter') || query.get('dc');
    const wanted = isOfPrimary ? this.primaryDatacenter : given;
    const isOther = wanted !== '' && wanted !== datacenter && reach.dc;
    const mayPassOn = (): boolean => passedBy(request, datacenter).length < (isOfPrimary ? DATACENTERS_MAX : 1);
    const remote = isOther && mayPassOn() ? relayTo?.(wanted) : undefined;
    const translates = isOther && this.options.translatesWanAddresses && reach.hasAddresses;
    if (remote) return { to: remote, tokenOf: tokenAbroad, translates };
    const own = relay && (isOther || reach.answeredBy !== 'agent') ? relay() : undefined;
    if (own) return { to: own, tokenOf: ownToken, translates };
    if (isOther && shared) throw serverError('No path to datacenter');
    return undefined;
  }

  /** The primary datacenter writes what all share, also if another one was named and has passed the request on. */
  relevant(query: Query | undefined, reach: KnownReach, request: IncomingMessage): Query | undefined {
    if (!query || query.size === 0 || !this.isPrimary) return query;
    const shared = sharedIn(reach, query);
    const isForOther = shared === 'access' && passedBy(request, this.options.datacenter).length === 0;
    return shared === undefined || isForOther ? query : query.without(DATACENTER_PARAMETERS);
  }
}
