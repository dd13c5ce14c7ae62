/** The primary datacenter writes what all datacenters share. Another one shows a copy, whose index means nothing there. */
import { settings } from '../settings';
import { datacenter } from '../shell/router';
import { conflict, problemOf } from './problem';

interface Indexed {
  readonly ModifyIndex?: number;
}

/** An object of the primary datacenter. */
export interface Original<T extends Indexed> {
  /** `policy` */
  readonly noun: string;
  readonly read: (dc: string) => Promise<T>;
  /** Whether it has the content that was on the screen. */
  readonly isSeen: (original: T) => boolean;
}

export const isInPrimary = (): boolean => datacenter.peek() === settings.primaryDatacenter;

/** Returns `cas` for an object that had this index on the screen. 0 stands for one that did not exist. */
export const casOf = async <T extends Indexed>(index: number, original: Original<T>): Promise<number> =>
  index === 0 || isInPrimary() ? index : presentIndex(original);

/** Throws unless the original is as the user saw it. */
export async function presentIndex<T extends Indexed>({ noun, read, isSeen }: Original<T>): Promise<number> {
  const original = await read(settings.primaryDatacenter).catch((error: unknown) => {
    throw problemOf(error).kind === 'missing' ? conflict(`Somebody else has deleted this ${noun} meanwhile.`) : error;
  });
  if (!isSeen(original)) throw conflict(`Somebody else has changed this ${noun} meanwhile.`);
  return original.ModifyIndex ?? 0;
}

/** Returns a test of whether an object has the same content as `seen`. */
export const equalsIn =
  <T>(contentOf: (object: T) => unknown, seen: T) =>
  (other: T): boolean =>
    JSON.stringify(contentOf(other)) === JSON.stringify(contentOf(seen));
