/**
 * The rules for keys judge a write by the applied tables, which lack the writes that are still in the log. So a write waits
 * while an earlier one could change its verdict: a change of the rules, a restore, or a write that concerns the same key and its approval.
 */
import { KEY_PROPOSAL, KEY_RULES, STAGED_KEY } from '@tribune/model';
import type { Command, EntryCommand } from '@tribune/state-store';
import type { Approvals } from '../key-rules/approvals';
import { keyWritesOf, writesKeys, type Write } from './write';

interface Keys {
  readonly key: string;
  readonly isPrefix: boolean;
}

interface Turn {
  readonly keys: readonly Keys[];
  readonly ended: Promise<void>;
  readonly end: () => void;
}

const EVERY_KEY: readonly Keys[] = [{ key: '', isPrefix: true }];
const NO_KEY: readonly Keys[] = [];

export class WriteOrder {
  /** The turns are in the order in which their writes arrived. */
  private readonly turns: Turn[] = [];
  private readonly byWrite = new Map<Write, Turn>();

  constructor(private readonly approvals: Pick<Approvals, 'areInUse' | 'areNeeded'>) {}

  /** Undefined if the write may go on. Otherwise it must ask again after the promise. */
  turnOf(write: Write): Promise<void> | undefined {
    const own = this.byWrite.get(write) ?? this.join(write);
    if (own) return this.lastBefore(own)?.ended;
    const isJudged = this.turns.length > 0 && writesKeys(write);
    return isJudged ? this.turns.findLast(({ keys }) => keys === EVERY_KEY)?.ended : undefined;
  }

  /** The write is applied, or has another verdict. */
  leave(write: Write): void {
    const own = this.turns.length > 0 ? this.byWrite.get(write) : undefined;
    if (!own) return;
    this.byWrite.delete(write);
    this.turns.splice(this.turns.indexOf(own), 1);
    own.end();
  }

  private join(write: Write): Turn | undefined {
    const keys = this.keysOf(write);
    if (keys.length === 0) return undefined;
    let end!: () => void;
    const ended = new Promise<void>((resolve) => (end = resolve));
    const turn = { keys, ended, end };
    this.turns.push(turn);
    this.byWrite.set(write, turn);
    return turn;
  }

  private lastBefore(own: Turn): Turn | undefined {
    for (let at = this.turns.indexOf(own) - 1; at >= 0; at--) {
      const earlier = this.turns[at]!;
      if (earlier.keys.some((one) => own.keys.some((other) => overlap(one, other)))) return earlier;
    }
    return undefined;
  }

  /** The keys for which this write can change the verdict on a later one. */
  private keysOf(write: Write): readonly Keys[] {
    const { kind } = write;
    if (kind === KEY_RULES || kind === 'restore-commit' || write.batchEntries.some(isRule)) return EVERY_KEY;
    if (kind === KEY_PROPOSAL || kind === STAGED_KEY)
      return [{ key: (write.command as Extract<Command, { kind: string }>).name, isPrefix: false }];
    if (!writesKeys(write) || !this.approvals.areInUse) return NO_KEY;
    return keyWritesOf(write.command)
      .map(({ key, verb }) => ({ key, isPrefix: verb === 'delete-tree' }))
      .filter(({ key, isPrefix }) => this.approvals.areNeeded(key, isPrefix));
  }
}

const isRule = ({ kind }: EntryCommand): boolean => kind === KEY_RULES;

const overlap = (one: Keys, other: Keys): boolean =>
  one.key === other.key ||
  (one.isPrefix && other.key.startsWith(one.key)) ||
  (other.isPrefix && one.key.startsWith(other.key));
