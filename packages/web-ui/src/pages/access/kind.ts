import type { Answer, AnswerOptions } from '../../live/answers';
import { href } from '../../shell/router';
import type { Stored } from './objects';

/** Objects of access control that are listed, created and edited in the same way. */
export interface Kind<T extends Stored, Row extends Stored = T> {
  /** In the addresses of the UI. */
  readonly place: string;
  readonly title: string;
  /** `policy` */
  readonly noun: string;
  /** Hooks. Rows of the list can have fewer members than one object. */
  readonly useAll: (options: AnswerOptions) => Answer<readonly Row[]>;
  readonly useOne: (id: string | undefined) => Answer<T>;
  readonly create: (given: T) => Promise<T>;
  /** These two fail if the stored object is no longer the one that was seen. */
  readonly change: (given: T, seen: T) => Promise<T>;
  readonly remove: (seen: T) => Promise<unknown>;
  readonly idOf: (object: Row) => string;
  readonly nameOf: (object: Row) => string;
  /** A new one, or one like another. */
  readonly blank: (like?: T) => T;
}

type Place = Pick<Kind<Stored>, 'place' | 'title'>;

/** In an address, instead of an id. As in Consul. */
export const NEW = 'create';

export const pageOf = ({ place }: Place, id?: string): string =>
  href('access', place, ...(id === undefined ? [] : [id]));

export const trailOf = (kind: Place) =>
  [
    ['Access', href('access')],
    [kind.title, pageOf(kind)],
  ] as const;
