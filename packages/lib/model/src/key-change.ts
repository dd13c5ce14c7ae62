import type { StoredName } from '@tribune/tenancy';

/**
 * Changes of keys that do not hold for everybody yet. They are entries, named by the key: of this kind while they wait for approval, and of
 * {@link STAGED_KEY} while only some clients have the value.
 */
export const KEY_PROPOSAL = 'key-proposal';
export const STAGED_KEY = 'staged-key';
/** An entry of this kind says that a proposal was withdrawn. Its value is the `ModifyIndex` that the key had then. */
export const WITHDRAWN_PROPOSAL = 'withdrawn-key-proposal';

/** Whether an entry is a proposal or a canary value. The history records these with the changes of their key. */
export const isKeyChange = ({ kind }: { readonly kind: string }): boolean =>
  kind === KEY_PROPOSAL || kind === STAGED_KEY;

/** The value of such an entry. */
export interface KeyChange {
  /** Base64; absent: the key is deleted. */
  readonly Value?: string;
  /** Decimal, as a flag has 64 bits. */
  readonly Flags: string;
  /** ModifyIndex of the key that is changed, 0 for a new one. Every other write of the key ends the change. */
  readonly Base: number;
  /** The accessor of the token. */
  readonly Author: string;
  /** Tokens of logins differ each time, but their person does not. */
  readonly Person: string;
  readonly Reason: string;
  /** Milliseconds since the Unix epoch. */
  readonly AtMs: number;
  /** The clients that get the value first, as `name=value` or `10%`; absent: all at once. */
  readonly First?: readonly string[];
  /** How long only they have it. Then it goes back, unless it was released. */
  readonly ForMs?: number;
  /** It also goes back as soon as more instances of this service fail. */
  readonly Service?: StoredName;
  /** The accessor of the second token. */
  readonly ApprovedBy?: string;
  /** Only of staged ones: when they go back. */
  readonly UntilMs?: number;
  /** Only of staged ones: instances of the service that failed at the beginning. */
  readonly Failing?: number;
  /** Only of staged ones: why the value has gone back. Nobody has it any more. */
  readonly Ended?: string;
}

/** The change in the text of an entry; undefined if there is none: other processes can send anything. */
export function keyChangeIn(text: string): KeyChange | undefined {
  try {
    const change = JSON.parse(text) as KeyChange;
    const { Value = '', Flags, Base, Author, Person, First = [] } = change;
    const isSound =
      [Value, Author, Person].every((one) => typeof one === 'string') &&
      /^\d{1,20}$/.test(Flags) &&
      Number.isSafeInteger(Base) &&
      Array.isArray(First) &&
      First.every((one) => typeof one === 'string');
    return isSound ? change : undefined;
  } catch {
    return undefined;
  }
}

/** A write of a key, without who gets it first. */
export type KeyWrite = Pick<KeyChange, 'Value' | 'Flags' | 'Base'>;

export const isSameWrite = (a: KeyWrite, b: KeyWrite): boolean =>
  a.Value === b.Value && a.Flags === b.Flags && a.Base === b.Base;

/** Whether two changes do the same. */
export const isSameChange = (a: KeyChange, b: KeyChange): boolean =>
  isSameWrite(a, b) && JSON.stringify(a.First) === JSON.stringify(b.First);
