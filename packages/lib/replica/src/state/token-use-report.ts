import {
  lastUse,
  serverSecret,
  tokenWithAccessor,
  useCommands,
  type LastUse,
  type LocalAccessControl,
} from '@tribune/acl';
import { declareSize, type Clock, type Startable, type Timer } from '@tribune/platform';
import { ownChange, type StateApi } from '@tribune/protocol';
import { encodeCommand, type View } from '@tribune/state-store';

const INTERVAL_MS = declareSize({
  name: 'replica.tokenUseReportMs',
  default: 60_000,
  min: 1_000,
  changesResults: true,
});

export interface TokenUseCollaborators {
  readonly access: Pick<LocalAccessControl, 'takeUses'>;
  readonly view: View;
  readonly state: Pick<StateApi, 'propose'>;
  readonly clock: Clock;
  readonly node: string;
}

/** Tells the servers when tokens were used in this process: about once an hour for each, and many at once. */
export class TokenUseReport implements Startable {
  /** Uses that are not stored yet. */
  private readonly uses = new Map<string, LastUse>();
  private timer: Timer | undefined;

  constructor(private readonly collaborators: TokenUseCollaborators) {}

  async start(): Promise<void> {
    if (this.collaborators.access.takeUses) this.wait();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
  }

  private wait(): void {
    const timer = this.collaborators.clock.setTimer(INTERVAL_MS.value, () => {
      // What fails is tried again with the next uses.
      void this.report()
        .catch(() => undefined)
        .then(() => this.timer === timer && this.wait());
    });
    this.timer = timer;
  }

  private async report(): Promise<void> {
    const { access, view, state, clock, node } = this.collaborators;
    const nowMs = clock.wallMs();
    this.forgetStored();
    for (const { accessor, place } of access.takeUses!()) {
      const id = accessor.toLowerCase();
      this.uses.set(id, { atMs: nowMs, place: place ?? this.uses.get(id)?.place });
    }
    const secret = serverSecret(view.tables);
    if (secret === undefined) return;
    for (const command of useCommands(view.tables, this.uses, nowMs))
      await state.propose(encodeCommand(command), secret, ownChange(node));
  }

  /** Also what is about tokens that do not exist any more. */
  private forgetStored(): void {
    const { tables } = this.collaborators.view;
    for (const [accessor, { atMs }] of this.uses) {
      const isStored = (lastUse(tables, accessor)?.atMs ?? 0) >= atMs;
      if (isStored || !tokenWithAccessor(tables, accessor)) this.uses.delete(accessor);
    }
  }
}
