import { Inject, Injectable } from '@nestjs/common';
import { isLocalClient, type Clock, type Random } from '@tribune/platform';
import {
  isNewerLease,
  leaseAfter,
  leasedNodeOf,
  type LeaseKey,
  type LeaseRegistration,
  type ServiceInstance,
} from '@tribune/model';
import {
  ApiError,
  callerLeft,
  invalidArgument,
  type LeasedInstance,
  type MembershipApi,
  type Sender,
} from '@tribune/protocol';
import { Fence, succeeded, Writes, type Requester } from '@tribune/replica';
import { hasTenants, overrideOf, type View } from '@tribune/state-store';
import { inDefaultTenant, inPartition, localName, tenantOf, withSuffix, type StoredName } from '@tribune/tenancy';
import { CLOCK, MEMBERSHIP, OPTIONS, RANDOM, VIEW } from '../../wiring/tokens';
import { REASON_MAX } from '../catalog/registration';
import { leaseCommand, type LeaseChoices, type LeaseOptions } from './registration';
import { Renewals } from './renewals';

const DRAIN_MAX_MS = 24 * 3_600_000;
/** A registration is repeated if the instance has changed hands since it was read. */
const ATTEMPTS_MAX = 8;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** Registers instances that have no agent, for the processes that hold their leases. Failures are {@link ApiError}s or those of writes. */
@Injectable()
export class Leases {
  constructor(
    private readonly writes: Writes,
    private readonly renewals: Renewals,
    private readonly fence: Fence,
    @Inject(VIEW) private readonly view: View,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(OPTIONS) private readonly options: LeaseOptions,
    /** Knows the addresses of agents that are not in the catalog yet. @default nobody does */
    @Inject(MEMBERSHIP) private readonly membership?: Pick<MembershipApi, 'members'>,
  ) {}

  /**
   * A registration can arrive long after its client has given up. So it reads who holds the instance, then asks `isAwaited` whether
   * the client still waits, and then writes on the condition that the holder is the same.
   */
  async register(
    registration: LeaseRegistration,
    by: Requester,
    isAwaited: () => Promise<boolean>,
  ): Promise<LeasedInstance> {
    const { service, lease: own } = registration;
    if (own !== undefined && !UUID.test(own)) throw invalidArgument('lease', `${own} is not a UUID`);
    if (own !== undefined && service.id === '') throw invalidArgument('id', 'is empty: whose is the lease?');
    const id = service.id || withSuffix(service.service, `-${this.random.uuid().slice(0, 8)}`);
    const address = await this.addressOf(by.origin, id);
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      const { lease, heldBy } = this.claimOf(id, own);
      const command = leaseCommand(
        registration,
        { id, lease, heldBy, address },
        this.options,
        hasTenants(this.view.tables),
      );
      if (!(await isAwaited())) throw callerLeft();
      const { revision, outcome } = await this.writes.commit(command, by);
      if (succeeded(outcome)) {
        // An update that changes nothing has no effect on the lease's time.
        if (own !== undefined) return { ...(await this.renew({ instance: id, lease }, by)), revision };
        return {
          instance: id,
          lease,
          ttlMs: command.service!.lease!.ttlMs,
          address: command.service!.address,
          revision,
        };
      }
      await this.fence.pass();
      if (own !== undefined && heldBy === this.claimOf(id, own).heldBy) break;
    }
    throw replaced(id);
  }

  /** Returns the lease of a registration, and the one that it may replace. Without a lease of its own, it may replace any. */
  private claimOf(id: StoredName, own: string | undefined): Pick<LeaseChoices, 'lease' | 'heldBy'> {
    const row = this.view.tables.services.get(leasedNodeOf(id), id);
    const present = row?.lease?.id;
    if (own !== undefined) return { lease: own, heldBy: isNewerLease(own, present) ? present : own };
    const lease = leaseAfter(present, this.clock.wallMs(), this.random.uuid());
    return { lease, heldBy: row ? present : lease };
  }

  async renew(key: LeaseKey, by: Requester): Promise<LeasedInstance> {
    const renewal = await this.renewals.renew(key, by.token);
    if (renewal === 'denied') throw denied(key.instance);
    if (renewal === 'replaced') throw replaced(key.instance);
    const row = renewal === 'renewed' ? await this.find(key) : undefined;
    if (!row) throw unknown(key.instance);
    const [{ ttlMs }, { modifyIndex }] = [row.lease!, row];
    const leased = { instance: row.id, lease: key.lease, ttlMs, address: await this.follow(row, by), modifyIndex };
    // A restore can undo what the process has changed, and it has no other way to notice that.
    const { maintenance, reason = '' } = overrideOf(this.view.tables, row.node, row.id) ?? {};
    return maintenance ? { ...leased, maintenanceReason: reason } : leased;
  }

  async release({ instance, lease }: LeaseKey, drainMs: number, by: Requester): Promise<void> {
    if (!(drainMs >= 0 && drainMs <= DRAIN_MAX_MS)) throw invalidArgument('drain_ms', 'must be between 0 and 24h');
    const leases = [{ instance, lease }];
    const command = { type: 'lease-end', leases, ...(drainMs > 0 && { drainMs: Math.ceil(drainMs) }) } as const;
    if (!(await this.writes.ask(command, by))) throw replaced(instance);
  }

  async suspend(key: LeaseKey, reason: string | undefined, by: Requester): Promise<void> {
    if (reason && reason.length > REASON_MAX) throw invalidArgument('reason', `has more than ${REASON_MAX} characters`);
    const { instance } = key;
    await this.renew(key, by);
    const changes = { maintenance: reason === undefined ? null : true, reason: reason ?? null };
    const command = { type: 'override', node: leasedNodeOf(instance), serviceId: instance, ...changes } as const;
    if (!(await this.writes.ask(command, by))) throw unknown(instance);
  }

  /** This server may not have a new registration yet. */
  private async find(key: LeaseKey): Promise<ServiceInstance | undefined> {
    const known = this.held(key);
    if (known) return known;
    await this.fence.pass();
    return this.held(key);
  }

  private held({ instance, lease }: LeaseKey): ServiceInstance | undefined {
    const row = this.view.tables.services.get(leasedNodeOf(instance), instance);
    return row?.lease?.id === lease ? row : undefined;
  }

  /** Moves an instance whose process has got another address. Returns the present one. */
  private async follow(row: ServiceInstance, by: Requester): Promise<string> {
    const address = await this.addressOf(by.origin, row.id);
    if (!row.lease!.addressFromConnection || row.lease!.isEnding || ['', row.address].includes(address))
      return row.address;
    const { createIndex: _created, modifyIndex: index, ...service } = row;
    const operation = {
      kind: 'service',
      verb: 'cas',
      node: row.node,
      service: { ...service, address },
      index,
    } as const;
    const outcome = await this.writes.propose({ type: 'txn', operations: [operation] }, by);
    // Somebody else has changed it at the same time: the next renewal follows.
    return outcome.kind === 'txn' && outcome.errors.length === 0 ? address : row.address;
  }

  /** Of the process that asks. On the machine of an agent, it has the agent's address. */
  private async addressOf({ node, address }: Sender, instance: StoredName): Promise<string> {
    if (address !== '' && !isLocalClient(address)) return address;
    const { view, membership } = this;
    const known =
      view.tables.nodes.get(inPartition(tenantOf(instance).partition, node)) ??
      view.tables.nodes.get(inDefaultTenant(node));
    if (known) return known.address;
    // An agent that has just started is not in the catalog yet.
    const members = await membership?.members('lan');
    return members?.find(({ name }) => name === node)?.address ?? '';
  }
}

const unknown = (id: string): ApiError =>
  new ApiError(
    { code: 'NOT_FOUND' },
    `The lease of ${JSON.stringify(localName(id))} has ended: register the instance again`,
  );
const replaced = (id: string): ApiError =>
  new ApiError({ code: 'FAILED_PRECONDITION' }, `Another process has taken over ${JSON.stringify(localName(id))}`);
const denied = (id: string): ApiError =>
  new ApiError(
    { code: 'PERMISSION_DENIED' },
    `Permission denied: the token lacks permission 'service:write' on the service of ${JSON.stringify(localName(id))}`,
  );
