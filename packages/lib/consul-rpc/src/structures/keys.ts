import {
  formOf,
  membersOf,
  integer,
  list,
  optional,
  structure,
  text,
  texts,
  exactText,
} from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { META, READ } from './read-options';
import { healthCheck, node, nodeService } from './catalog';

/** Consul's structures for keys, sessions and transactions. Records have the members that the HTTP API describes. */

export const dirEntry = formOf(api.keyRecord);

export const kvsRequest = structure({ ...texts('Datacenter', 'Op', 'Token'), DirEnt: dirEntry });

export const keyRequest = structure({ Datacenter: text, Key: exactText, ...READ });

export const keyListRequest = structure({ ...texts('Datacenter', 'Seperator'), Prefix: exactText, ...READ });

export const indexedDirEntries = structure({ Entries: list(optional(dirEntry)), ...META });

export const indexedKeyList = structure({ Keys: list(text), ...META });

export const session = structure({ ...membersOf(api.sessionRecord), Checks: list(text) });

export const sessionRequest = structure({ ...texts('Datacenter', 'Op', 'Token'), Session: session });

export const sessionSpecificRequest = structure({ ...texts('Datacenter', 'SessionID', 'Session'), ...READ });

export const indexedSessions = structure({ Sessions: list(optional(session)), ...META });

export const txnKVOp = structure({ Verb: text, DirEnt: dirEntry });

export const txnNodeOp = structure({ Verb: text, Node: node });

export const txnServiceOp = structure({ ...texts('Verb', 'Node'), Service: nodeService });

export const txnCheckOp = structure({ Verb: text, Check: healthCheck });

export const txnSessionOp = structure({ Verb: text, Session: session });

export const txnOp = structure({
  KV: optional(txnKVOp),
  Node: optional(txnNodeOp),
  Service: optional(txnServiceOp),
  Check: optional(txnCheckOp),
  Session: optional(txnSessionOp),
});

export const txnRequest = structure({ ...texts('Datacenter', 'Token'), Ops: list(optional(txnOp)) });

export const txnReadRequest = structure({ Datacenter: text, Ops: list(optional(txnOp)), ...READ });

export const txnResult = structure({
  KV: optional(dirEntry),
  Node: optional(node),
  Service: optional(nodeService),
  Check: optional(healthCheck),
});

export const txnError = structure({ What: text, OpIndex: integer });

export const txnResponse = structure({ Results: list(optional(txnResult)), Errors: list(optional(txnError)) });

export const txnReadResponse = structure({
  Results: list(optional(txnResult)),
  Errors: list(optional(txnError)),
  ...META,
});
