import { quoteGo } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import { momentOf as timeOf } from '../journal/moment';
import type { Moment } from '../../../core/history/past-table';

const DIGITS = /^[0-9]+$/;

/** The revision in the parameter `name`. */
export function revisionOf(name: string, text: string): number {
  const revision = DIGITS.test(text) ? Number(text) : NaN;
  if (Number.isSafeInteger(revision)) return revision;
  throw badRequest(`Invalid ${name} ${quoteGo(text)}: it must be a revision, such as the ModifyIndex of a key`);
}

/** A revision, a time, or how long ago it was. */
export function momentOf(name: string, text: string, nowMs: number): Moment {
  return DIGITS.test(text) ? { revision: revisionOf(name, text) } : timeIn(name, text, nowMs);
}

export function timeIn(name: string, text: string, nowMs: number): Moment {
  const timeMs = timeOf(name, text, nowMs);
  if (timeMs === undefined) throw badRequest(`Missing ${name}`);
  return { timeMs };
}
