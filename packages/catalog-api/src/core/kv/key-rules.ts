import { percentDecode } from '@tribune/platform/http';
import { Inject, Injectable } from '@nestjs/common';
import { jointKeyLimits, type KeyLimits, type Sender } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { CatalogApiOptions } from '../../wiring/options';
import { OPTIONS, VIEW } from '../../wiring/tokens';

/** The keys and values that this agent accepts, over HTTP and gRPC alike. */
@Injectable()
export class KeyRules {
  private readonly configured: KeyLimits;

  constructor(
    @Inject(OPTIONS) options: CatalogApiOptions,
    @Inject(VIEW) private readonly view: View,
  ) {
    this.configured = {
      kvMaxValueSize: options.limits.kvMaxValueSize,
      txnMaxReqLen: options.limits.txnMaxReqLen,
      allowsAnyKey: options.disableKvKeyValidation,
      allowsUnprintable: options.disableHttpUnprintableCharFilter,
    };
  }

  /** A limit of values that the servers have lowered holds here, too. */
  get own(): KeyLimits {
    const { configured, view } = this;
    const { serverValueBytesMax: lowered = Infinity } = view;
    return lowered < configured.kvMaxValueSize ? { ...configured, kvMaxValueSize: lowered } : configured;
  }

  /** Returns the limits of a call that another agent may have forwarded with its own. */
  of(sender: Sender | undefined): KeyLimits {
    const { own } = this;
    return sender?.valueBytesMax ? jointKeyLimits({ ...sender, kvMaxValueSize: sender.valueBytesMax }, own) : own;
  }
}

/** A transaction can always be as large as one value. */
export const txnBytesMax = (limits: KeyLimits): number => Math.max(limits.kvMaxValueSize, limits.txnMaxReqLen);

/** These verbs can create a key. Reads, releases and deletions still reach the keys that were stored without a check. */
const STORES: ReadonlySet<string> = new Set(['set', 'cas', 'lock']);

/** Returns what is wrong with the key of an operation that no URL names. */
export function keyProblem(verb: string, key: string, limits: Pick<KeyLimits, 'allowsAnyKey'>): string | undefined {
  if (limits.allowsAnyKey || !STORES.has(verb)) return undefined;
  return key.startsWith('/') ? "invalid key name, must not begin with '/'" : problemOf(key);
}

export function problemOf(key: string): string | undefined {
  if (key.startsWith(' ') || key.endsWith(' ')) return SPACES;
  if (key.includes('..') && key.split('/').includes('..')) return TRAVERSAL;
  if (!key.includes('%')) return undefined;
  // Double encoding must not bypass validation.
  const decoded = percentDecode(key)?.text ?? key;
  if (decoded === key) return undefined;
  if (decoded.includes('..')) return TRAVERSAL;
  return decoded.includes(' ') ? `${SPACES}, nor is a space in a name with an escape such as %20` : undefined;
}

const SPACES = 'invalid key name, leading/trailing spaces are not allowed';
const TRAVERSAL = 'invalid key name, path traversal is not allowed';
