import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import {
  indexedCheck,
  overriddenWeights,
  overrideKind,
  overrideName,
  overridingCheckOf,
  overridingChecks,
  type HealthCheck,
  type Override,
  type Weights,
} from '@tribune/model';
import { ownChange, type AgentOutcome, type Origin, type StateApi } from '@tribune/protocol';
import { decodeOutcome, encodeCommand, overridesOn, type View } from '@tribune/state-store';
import { localName, NO_NAME, type StoredName } from '@tribune/tenancy';
import { DONE, failed } from './outcomes';
import type { LocalState } from './local-state';

export interface ServerOverridesCollaborators {
  readonly node: () => StoredName;
  readonly local: LocalState;
  readonly state: StateApi;
  readonly view: View;
  readonly clock: Clock;
  readonly logger: Logger;
}

const RETRY_MS = 5_000;
const NO_INDEXES = { createIndex: 0, modifyIndex: 0 };

/** What servers have set for this node and its services. The agent shows it as its own state, and aliases follow it. */
export class ServerOverrides {
  private overrides: ReadonlyMap<StoredName, Override> = new Map();
  private release: (() => void) | undefined;
  private isStopped = true;

  constructor(private readonly collaborators: ServerOverridesCollaborators) {}

  start(): void {
    if (!this.isStopped) return;
    this.isStopped = false;
    void this.watch();
  }

  stop(): void {
    this.isStopped = true;
    this.release?.();
    this.release = undefined;
  }

  private async watch(): Promise<void> {
    const { view, clock, logger, node } = this.collaborators;
    const kind = overrideKind(node());
    try {
      await view.withTopics([{ kind: 'entries', of: kind }], () => {
        if (this.isStopped) return;
        this.release = view.park([`entries/${kind}`], () => void this.watch());
        this.use(overridesOn(view.tables, node()));
      });
    } catch (thrown) {
      if (this.isStopped) return;
      logger.debug('what servers have set for this node cannot be read', { error: messageOf(thrown) });
      const timer: Timer = clock.setTimer(RETRY_MS, () => void this.watch());
      this.release = () => timer.cancel();
    }
  }

  private use(next: ReadonlyMap<StoredName, Override>): void {
    const isSame = next.size === 0 && this.overrides.size === 0;
    this.overrides = next;
    if (!isSame) this.collaborators.local.noteOverrides();
  }

  /** The agent's checks, with those that servers have added, and without those that they have ended. */
  adopt = (own: readonly HealthCheck[]): readonly HealthCheck[] => {
    if (this.overrides.size === 0) return own;
    return [...own.filter(({ checkId }) => !this.isOverridden(checkId)), ...this.added()];
  };

  private isOverridden(checkId: StoredName): boolean {
    const about = overridingCheckOf(checkId);
    const override = about && this.overrides.get(overrideName(about.serviceId));
    return override?.[about!.field] !== undefined;
  }

  private added(): HealthCheck[] {
    const { local, node } = this.collaborators;
    const byName = new Map(local.services().map(({ id, service }) => [overrideName(id), service]));
    return [...this.overrides].flatMap(([name, override]) => {
      const service = byName.get(name);
      if (name !== '' && !service) return [];
      const about = {
        serviceId: service?.id ?? NO_NAME,
        serviceName: service?.service ?? NO_NAME,
        serviceTags: service?.tags,
      };
      const subject = { node: node(), ...about, serviceTags: about.serviceTags ?? null };
      return overridingChecks(subject, override).map((check) => indexedCheck(check, NO_INDEXES));
    });
  }

  weights(serviceId: StoredName, own: Weights): Weights {
    const weight = this.overrides.get(overrideName(serviceId))?.weight ?? this.overrides.get(NO_NAME)?.weight;
    return weight === undefined ? own : overriddenWeights(own, weight);
  }

  /** Maintenance was set at the agent itself: the newer decision counts, so the one of the servers ends. */
  async yieldMaintenance(
    serviceId: StoredName,
    enable: boolean,
    { token, origin }: { readonly token: string; readonly origin?: Origin },
  ): Promise<AgentOutcome> {
    const set = this.overrides.get(overrideName(serviceId))?.maintenance;
    if (set === undefined || set === enable) return DONE;
    const node = this.collaborators.node();
    const command = { type: 'override', node, serviceId: serviceId || undefined, maintenance: null } as const;
    const result = await this.collaborators.state.propose(
      encodeCommand(command),
      token,
      origin ?? ownChange(localName(node)),
    );
    if (result.kind === 'noLeader') return failed('maintenance was set at a server, and there is no cluster leader');
    if (result.kind !== 'applied') return failed(`maintenance was set at a server: ${result.reason}`);
    const outcome = decodeOutcome(result.outcome);
    return outcome.kind === 'error' ? failed(outcome.message) : DONE;
  }
}
