import type { Read } from '@tribune/consul-data/forms';
import type { Question } from '../http/server-api';
import { txnReadRequest, txnReadResponse, txnRequest, txnResponse } from '../structures/keys';
import { read, write, type Methods } from './method';

type Operation = NonNullable<NonNullable<Read<typeof txnRequest>['Ops']>[number]>;

/** In JSON, the members of a key stand beside the verb, and those of a check are fewer. */
function operationBody({ KV, Node, Service, Check }: Operation): object {
  if (KV) {
    const { Key, Value, Flags, ModifyIndex, Session } = KV.DirEnt;
    return { KV: { Verb: KV.Verb, Key, Value, Flags, Index: ModifyIndex, Session } };
  }
  if (Node) return { Node };
  if (Service) return { Service };
  if (!Check) throw new Error('an operation of a transaction is not supported');
  const { Interval: _, Timeout: _timeout, ...check } = Check.Check;
  return { Check: { Verb: Check.Verb, Check: check } };
}

const ask = ({ Ops }: { readonly Ops: Read<typeof txnRequest>['Ops'] }): Question => ({
  ...{ method: 'PUT', path: ['txn'] },
  body: (Ops ?? []).flatMap((one) => (one ? operationBody(one) : [])),
});

export const transactionMethods: Methods = {
  'Txn.Apply': write(txnRequest, txnResponse, ask),
  'Txn.Read': read(txnReadRequest, txnReadResponse, ask, (found: object) => found),
};
