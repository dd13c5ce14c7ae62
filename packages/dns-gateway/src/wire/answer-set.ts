import { HEADER_BYTES, POINTER_REACH, TYPE, type RCODE } from './codes';
import { KnownNames, RecordEncoder, type EncodedRecords } from './record-encoder';
import { nameKey, type Name } from './name';
import type { RecordGroup, ResourceRecord } from './record';

/** The complete answer to a question, before encoding. */
export interface Answer {
  readonly rcode: (typeof RCODE)[keyof typeof RCODE];
  readonly groups: readonly RecordGroup[];
  /** Number of groups at the start that are not moved (a CNAME); the others are shuffled for each response, inside of their rank. */
  readonly fixedCount: number;
  /** Answer records at most, after shuffling; 0: no limit. */
  readonly answersMax: number;
  readonly authority: readonly ResourceRecord[];
  readonly additional: readonly ResourceRecord[];
}

export const emptyAnswer = (rcode: Answer['rcode']): Answer => ({
  rcode,
  groups: [],
  fixedCount: 0,
  answersMax: 0,
  authority: [],
  additional: [],
});

/** An encoded {@link Answer}; `assemble` makes a response of it. */
export interface AnswerSet {
  readonly rcode: number;
  readonly groups: readonly EncodedGroup[];
  /** The current order of `groups`; shuffled in place by each query. */
  readonly order: Uint16Array | Uint32Array;
  readonly fixedCount: number;
  /** For each place in the order, where its rank ends. Undefined: all have the same. */
  readonly rankEnds?: readonly number[] | undefined;
  /** Those of `groups`. Undefined: all have the same. */
  readonly weights?: readonly number[] | undefined;
  readonly answersMax: number;
  readonly authority: EncodedRecords;
  /** Position of the SOA's serial (the current second) in `authority`, or -1. */
  readonly serialAt: number;
  readonly additional: EncodedRecords;
  /** Total of all groups. */
  readonly totals: GroupTotals;
  /** Several records have the same target. */
  readonly repeatsTargets: boolean;
}

export interface GroupTotals {
  readonly answerBytes: number;
  readonly additionalBytes: number;
  readonly additionalCount: number;
}

export interface EncodedGroup extends GroupBlocks {
  /** The same without pointers inside the group, for places past a pointer's reach. */
  readonly wide: () => GroupBlocks;
  /** The target of an SRV or NS record; groups with equal targets have equal numbers. */
  readonly target: number;
}

export interface GroupBlocks {
  readonly answer: EncodedRecords;
  /** The address of the record's target, kept when a response is trimmed. */
  readonly address: EncodedRecords;
  /** Other additional records, left out first. */
  readonly extra: EncodedRecords;
}

/** The form of a group whose answer begins at this byte of the message. */
export function blocksAt(group: EncodedGroup, at: number): GroupBlocks {
  return at + group.answer.bytes.length <= POINTER_REACH ? group : group.wide();
}

/** Serial, refresh, retry, expire and minimum end an SOA record. */
const SOA_NUMBERS_BYTES = 20;

/** Encodes an answer to a question of this name.  */
export function encodeAnswer(question: Name, answer: Answer, compress: boolean): AnswerSet {
  const names = new KnownNames(question, compress);
  const fixed = encodeFixed(answer.groups.slice(0, answer.fixedCount), names, HEADER_BYTES + question.length + 4);
  const targets = new Map<string, number>();
  const shuffled = answer.groups.slice(answer.fixedCount).map((group) => encodeGroup(group, names, compress, targets));
  const groups = [...fixed, ...shuffled];
  const plain = new RecordEncoder(names, false);
  const authority = plain.encode(answer.authority);
  const additional = plain.encode(answer.additional);
  const soaIsLast = answer.authority.at(-1)?.data.type === TYPE.SOA;
  return {
    rcode: answer.rcode,
    groups,
    order: positions(groups.length),
    fixedCount: answer.fixedCount,
    rankEnds: rankEndsOf(answer.groups),
    weights: weightsOf(answer.groups),
    answersMax: answer.answersMax,
    authority,
    serialAt: soaIsLast ? authority.bytes.length - SOA_NUMBERS_BYTES : -1,
    additional,
    totals: totalsOf(groups),
    repeatsTargets: targets.size < shuffled.length,
  };
}

/** The groups are in the order of their ranks. */
function rankEndsOf(groups: readonly RecordGroup[]): readonly number[] | undefined {
  if (!groups.some(({ rank = 0 }) => rank > 0)) return undefined;
  const ends = new Map(groups.map(({ rank = 0 }, place) => [rank, place + 1]));
  return groups.map(({ rank = 0 }) => ends.get(rank)!);
}

const weightsOf = (groups: readonly RecordGroup[]): readonly number[] | undefined =>
  groups.some(({ weight }) => weight !== groups[0]!.weight) ? groups.map(({ weight = 1 }) => weight) : undefined;

function totalsOf(groups: readonly GroupBlocks[]): GroupTotals {
  const sum = (valueOf: (group: GroupBlocks) => number): number =>
    groups.reduce((total, group) => total + valueOf(group), 0);
  return {
    answerBytes: sum(({ answer }) => answer.bytes.length),
    additionalBytes: sum(({ address, extra }) => address.bytes.length + extra.bytes.length),
    additionalCount: sum(({ address, extra }) => address.count + extra.count),
  };
}

/** Records that never move: later names may point at theirs. */
function encodeFixed(groups: readonly RecordGroup[], names: KnownNames, start: number): EncodedGroup[] {
  let at = start;
  return groups.map(({ answer, additional }) => {
    const blocks: GroupBlocks = {
      answer: new RecordEncoder(names, false, at).encode([answer]),
      address: new RecordEncoder(names, false).encode([]),
      extra: new RecordEncoder(names, false).encode(additional),
    };
    at += blocks.answer.bytes.length;
    return { ...blocks, wide: () => blocks, target: -1 };
  });
}

function encodeGroup(
  group: RecordGroup,
  names: KnownNames,
  compress: boolean,
  targets: Map<string, number>,
): EncodedGroup {
  const { answer } = group;
  const { data } = answer;
  const key = data.type === TYPE.SRV || data.type === TYPE.NS ? nameKey(data.target) : undefined;
  const address = key === undefined ? [] : addressesOf(key, group.additional);
  const extra = group.additional.filter((record) => !address.includes(record));
  const blocks = (pointInside: boolean): GroupBlocks => {
    const encoder = new RecordEncoder(names, pointInside);
    return { answer: encoder.encode([answer], true), address: encoder.encode(address), extra: encoder.encode(extra) };
  };
  let wide: GroupBlocks | undefined;
  const target = targets.get(key ?? '') ?? targets.size;
  if (key !== undefined) targets.set(key, target);
  return { ...blocks(compress), wide: () => (wide ??= blocks(false)), target };
}

/** An address of the name, and the aliases before it. */
function addressesOf(target: string, additional: readonly ResourceRecord[]): readonly ResourceRecord[] {
  const found: ResourceRecord[] = [];
  let name = target;
  for (;;) {
    const record = additional.find(({ owner }) => nameKey(owner) === name);
    if (!record || found.includes(record)) return found;
    found.push(record);
    if (record.data.type !== TYPE.CNAME) return found;
    name = nameKey(record.data.target);
  }
}

function positions(count: number): Uint16Array | Uint32Array {
  const order = count > 0xffff ? new Uint32Array(count) : new Uint16Array(count);
  for (let i = 0; i < count; i++) order[i] = i;
  return order;
}
