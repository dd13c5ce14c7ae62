import type { Random } from '@tribune/platform';
import { FLAG, HEADER_BYTES, POINTER_REACH, TYPE } from './codes';
import { blocksAt, type AnswerSet, type EncodedGroup } from './answer-set';
import { NO_RECORDS, type EncodedRecords } from './record-encoder';
import type { BadQuery, Edns, Query } from './query';

/** Limits of the transport. */
export interface ResponseLimits {
  readonly bytes: number;
  /** Answer records; Infinity when only the size counts. */
  readonly answers: number;
}

export interface ResponseOptions {
  /** RA: recursors are set. */
  readonly recursionAvailable: boolean;
  /** TC is set when answers were left out: for any reason, only for lack of room, or not unless all of them were. */
  readonly truncate: 'always' | 'whenFull' | 'never';
  readonly authoritative: boolean;
}

const OPT_BYTES = 11;

/**
 * Assembles a response: header, the original question, as many answers as fit in a new random order, authority, additional records
 * of these answers, OPT. Records are already encoded.
 */
export function assemble(
  set: AnswerSet,
  query: Query,
  limits: ResponseLimits,
  options: ResponseOptions,
  random: Random,
  nowSeconds: number,
): Buffer {
  const start = query.nameEnd + 4;
  const optBytes = query.edns ? optSize(query.edns) : 0;
  const layout = layOut(set, start, { bytes: limits.bytes - optBytes, answers: limits.answers }, random);
  const additional = layout.isWhole ? set.additional : NO_RECORDS;
  const authority = keepsAuthority(set, layout, limits.bytes - optBytes) ? set.authority : NO_RECORDS;
  const authorityEnd = layout.answersEnd + authority.bytes.length;
  const additionalEnd = authorityEnd + layout.additionalBytes;

  const packet = Buffer.allocUnsafe(additionalEnd + additional.bytes.length + optBytes);
  writeHeader(packet, query, set.rcode, isTruncated(layout, limits, options), options);
  copy(query.packet, packet, HEADER_BYTES, HEADER_BYTES, start);
  writeGroups(packet, set, layout, start, authorityEnd);
  if (authority.count > 0) writeAuthority(packet, set, layout.answersEnd, nowSeconds);
  copy(additional.bytes, packet, additionalEnd, 0, additional.bytes.length);
  if (query.edns) writeOpt(packet, packet.length - optBytes, query.edns, set.rcode);

  writeU16(packet, 6, layout.groups);
  writeU16(packet, 8, authority.count);
  writeU16(packet, 10, layout.additionalCount + additional.count + (query.edns ? 1 : 0));
  return packet;
}

const isTruncated = ({ isCut, groups }: Layout, limits: ResponseLimits, { truncate }: ResponseOptions): boolean =>
  isCut && (groups === 0 || truncate === 'always' || (truncate === 'whenFull' && groups < limits.answers));

/** An error response: header, question and OPT. */
export function assembleRefusal(bad: BadQuery, options: ResponseOptions): Buffer {
  const { question = NO_BYTES, edns } = bad;
  const end = HEADER_BYTES + question.length;
  const packet = Buffer.alloc(end + (edns ? OPT_BYTES : 0));
  writeHeader(packet, bad, bad.rcode, false, { ...options, authoritative: false });
  writeU16(packet, 4, question.length > 0 ? 1 : 0);
  packet.set(question, HEADER_BYTES);
  if (edns) {
    writeOpt(packet, end, { ...edns, clientSubnet: undefined }, bad.rcode);
    writeU16(packet, 10, 1);
  }
  return packet;
}

const NO_BYTES = new Uint8Array();

/** The selected groups and their size. */
interface Layout {
  /** Number of groups from the start of the set's order. */
  readonly groups: number;
  /** The response is complete; otherwise the additional section contains only the addresses of SRV targets. */
  readonly isWhole: boolean;
  /** Answers were left out because of the limits. */
  isCut: boolean;
  readonly answersEnd: number;
  readonly additionalBytes: number;
  readonly additionalCount: number;
}

/**
 * Everything, if it fits. Otherwise, as in Consul, as many answers as fit together with one address for each SRV target: TXT records
 * with metadata must not displace answers.
 */
function layOut(set: AnswerSet, start: number, limits: ResponseLimits, random: Random): Layout {
  const { groups, answersMax } = set;
  const wanted = answersMax > 0 ? Math.min(answersMax, groups.length) : groups.length;
  const isLimited = wanted > limits.answers;
  const end = limits.bytes - set.authority.bytes.length - set.additional.bytes.length;
  if (!isLimited && wanted === groups.length && start + set.totals.answerBytes + set.totals.additionalBytes <= end) {
    if (start + set.totals.answerBytes <= POINTER_REACH) return takeAll(set, start, random);
    const whole = choose(set, start, { groups: wanted, bytes: end, uncompressed: Infinity }, true, random);
    if (!whole.isCut) return whole;
  }
  // Only without EDNS: a forwarder may send the answer on without compression, which must not exceed the limit either.
  const uncompressed = isLimited ? limits.bytes : Infinity;
  const bounds = { groups: isLimited ? limits.answers : wanted, bytes: limits.bytes, uncompressed };
  const layout = choose(set, start, bounds, false, random);
  if (isLimited) layout.isCut = true;
  return layout;
}

/** With answers, the authority section is omitted first; a negative answer has nothing else. */
const keepsAuthority = (set: AnswerSet, layout: Layout, end: number): boolean =>
  layout.isWhole || (set.groups.length === 0 && layout.answersEnd + set.authority.bytes.length <= end);

function takeAll(set: AnswerSet, start: number, random: Random): Layout {
  const { order, fixedCount, totals } = set;
  const groups = order.length;
  for (let i = fixedCount; i < groups; i++) swap(order, i, draw(set, i, random));
  const { answerBytes, additionalBytes, additionalCount } = totals;
  return { groups, isWhole: true, isCut: false, answersEnd: start + answerBytes, additionalBytes, additionalCount };
}

interface Bounds {
  readonly groups: number;
  /** Of the message. */
  readonly bytes: number;
  /** Of the message if no name in it were compressed. */
  readonly uncompressed: number;
}

/** Draws groups without replacement until the next does not fit: a partial Fisher–Yates over the set's own order. */
function choose(set: AnswerSet, start: number, bounds: Bounds, isWhole: boolean, random: Random): Layout {
  const { groups, order, fixedCount } = set;
  const seen = targetsSeen(set, isWhole);
  let answersEnd = start;
  let additionalBytes = 0;
  let additionalCount = 0;
  let uncompressed = start;
  let i = 0;
  for (; i < bounds.groups; i++) {
    if (i >= fixedCount) swap(order, i, draw(set, i, random));
    const group = groups[order[i]!]!;
    const blocks = blocksAt(group, answersEnd);
    const { answer, extra } = blocks;
    const address = isFirstUse(seen, group) ? blocks.address : NO_RECORDS;
    const moreBytes = address.bytes.length + (isWhole ? extra.bytes.length : 0);
    uncompressed += answer.uncompressedBytes + address.uncompressedBytes;
    if (answersEnd + answer.bytes.length + additionalBytes + moreBytes > bounds.bytes) break;
    if (i > 0 && uncompressed > bounds.uncompressed) break;
    answersEnd += answer.bytes.length;
    additionalBytes += moreBytes;
    additionalCount += address.count + (isWhole ? extra.count : 0);
  }
  return { groups: i, isWhole, isCut: i < bounds.groups, answersEnd, additionalBytes, additionalCount };
}

/** SRV records with one target share its address in a trimmed response. undefined: there are none such. */
const targetsSeen = (set: AnswerSet, isWhole: boolean): Set<number> | undefined =>
  isWhole || !set.repeatsTargets ? undefined : new Set();

function isFirstUse(seen: Set<number> | undefined, { target }: EncodedGroup): boolean {
  if (!seen) return true;
  if (seen.has(target)) return false;
  seen.add(target);
  return true;
}

/** A draw by weight looks at all remaining groups, so only this many places get one. Clients rarely use later ones. */
const WEIGHTED_PLACES = 8;

/** Chooses the place, from `from` to the end of its rank, whose group comes next. */
function draw({ order, rankEnds, weights }: AnswerSet, from: number, random: Random): number {
  const end = rankEnds?.[from] ?? order.length;
  if (!weights || from >= WEIGHTED_PLACES) return from + random.integer(end - from);
  let total = 0;
  for (let at = from; at < end; at++) total += weights[order[at]!]!;
  if (total === 0) return from + random.integer(end - from);
  let left = random.next() * total;
  for (let at = from; at < end - 1; at++) {
    left -= weights[order[at]!]!;
    if (left < 0) return at;
  }
  return end - 1;
}

function swap(order: AnswerSet['order'], i: number, j: number): void {
  const kept = order[i]!;
  order[i] = order[j]!;
  order[j] = kept;
}

function writeGroups(
  packet: Buffer,
  set: AnswerSet,
  layout: Layout,
  answersStart: number,
  additionalStart: number,
): void {
  const seen = targetsSeen(set, layout.isWhole);
  let answerAt = answersStart;
  let additionalAt = additionalStart;
  for (let i = 0; i < layout.groups; i++) {
    const group = set.groups[set.order[i]!]!;
    const { answer, address, extra } = blocksAt(group, answerAt);
    writeBlock(packet, answer, answerAt, answerAt);
    if (address.count > 0 && isFirstUse(seen, group))
      additionalAt += writeBlock(packet, address, additionalAt, answerAt);
    if (extra.count > 0 && layout.isWhole) additionalAt += writeBlock(packet, extra, additionalAt, answerAt);
    answerAt += answer.bytes.length;
  }
}

/** Returns the bytes written. */
function writeBlock(packet: Buffer, block: EncodedRecords, at: number, answerAt: number): number {
  const { bytes, patches } = block;
  copy(bytes, packet, at, 0, bytes.length);
  for (const patch of patches) writeU16(packet, at + patch.at, 0xc000 | (answerAt + patch.to));
  return bytes.length;
}

function writeAuthority(packet: Buffer, set: AnswerSet, at: number, nowSeconds: number): void {
  copy(set.authority.bytes, packet, at, 0, set.authority.bytes.length);
  if (set.serialAt >= 0) packet.writeUInt32BE(nowSeconds >>> 0, at + set.serialAt);
}

function writeHeader(
  packet: Buffer,
  query: { readonly id: number; readonly flags: number },
  rcode: number,
  truncated: boolean,
  options: ResponseOptions,
): void {
  const kept = query.flags & (FLAG.RD | FLAG.CD | 0x7800);
  const said =
    FLAG.QR |
    (options.authoritative ? FLAG.AA : 0) |
    (truncated ? FLAG.TC : 0) |
    (options.recursionAvailable ? FLAG.RA : 0);
  writeU16(packet, 0, query.id);
  writeU16(packet, 2, kept | said | (rcode & 0xf));
  writeU16(packet, 4, 1);
}

const optSize = (edns: Edns): number => OPT_BYTES + (edns.clientSubnet ? 4 + edns.clientSubnet.length : 0);

/** Returns the client's size, as in Consul, and the DO bit (RFC 3225); nothing else. */
function writeOpt(packet: Buffer, at: number, edns: Edns, rcode: number): void {
  packet[at] = 0;
  writeU16(packet, at + 1, TYPE.OPT);
  writeU16(packet, at + 3, edns.udpSize);
  packet[at + 5] = rcode >> 4;
  packet[at + 6] = 0;
  writeU16(packet, at + 7, edns.dnssecOk ? 0x8000 : 0);
  const subnet = edns.clientSubnet;
  writeU16(packet, at + 9, subnet ? 4 + subnet.length : 0);
  if (!subnet) return;
  writeU16(packet, at + 11, 8);
  writeU16(packet, at + 13, subnet.length);
  packet.set(subnet, at + 15);
}

function writeU16(packet: Buffer, at: number, value: number): void {
  packet[at] = value >> 8;
  packet[at + 1] = value;
}

/** For a few bytes, a loop is faster than `Buffer.copy`. */
function copy(from: Buffer, to: Buffer, at: number, start: number, end: number): void {
  if (end - start > 64) {
    from.copy(to, at, start, end);
    return;
  }
  for (let i = start; i < end; i++) to[at++] = from[i]!;
}
