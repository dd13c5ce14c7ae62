import { groupByKey, type Model, search } from './search';

/** Requests and answers of clients in virtual time. */
export type Action =
  | { readonly kind: 'write'; readonly value: number }
  | { readonly kind: 'cas'; readonly expected: number; readonly value: number }
  | { readonly kind: 'read' };

export interface Operation {
  readonly key: string;
  readonly action: Action;
  readonly calledAt: number;
  /** Infinity: the client never got the result, and the operation may be applied at any time, or never. */
  returnedAt: number;
  /** The value of a read, or whether a cas succeeded; undefined for writes and unknown results. */
  answer?: number | boolean;
}

/** The initial value of every register. */
const INITIAL = 0;

export type Verdict =
  | { readonly kind: 'linearizable' }
  | { readonly kind: 'violation'; readonly key: string; readonly operations: readonly Operation[] }
  /** The search was aborted. Never a pass. */
  | { readonly kind: 'undecided'; readonly key: string };

/** Checks a history of registers. Keys are independent, so each is checked separately. */
export function checkLinearizability(history: readonly Operation[]): Verdict {
  const byKey = groupByKey(history);
  for (const [key, operations] of byKey) {
    // A read without an answer can be ignored.
    const telling = operations.filter(({ action, returnedAt }) => action.kind !== 'read' || returnedAt !== Infinity);
    const { kind } = search(telling, REGISTER);
    if (kind === 'undecided') return { kind: 'undecided', key };
    if (kind === 'impossible') return { kind: 'violation', key, operations: telling };
  }
  return { kind: 'linearizable' };
}

const REGISTER: Model<Operation, number> = { initial: INITIAL, apply, keyOf: String };

function apply({ action, answer, returnedAt }: Operation, state: number): number | undefined {
  const isKnown = returnedAt !== Infinity;
  switch (action.kind) {
    case 'read':
      return answer === state ? state : undefined;
    case 'write':
      return action.value;
    case 'cas': {
      const succeeds = state === action.expected;
      if (isKnown && answer !== succeeds) return undefined;
      return succeeds ? action.value : state;
    }
  }
}
