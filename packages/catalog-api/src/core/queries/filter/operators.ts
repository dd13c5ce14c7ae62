import type { Selector } from '@tribune/http-api';
import type { MatchOperator } from './grammar';

const COLLECTION: readonly MatchOperator[] = ['Is Empty', 'Is Not Empty', 'In', 'Not In'];

export function operatorsOf(selector: Selector): readonly MatchOperator[] {
  switch (selector.kind) {
    case 'string':
      return ['Equal', 'Not Equal', 'In', 'Not In', 'Matches', 'Not Matches'];
    case 'int':
    case 'bool':
      return ['Equal', 'Not Equal'];
    case 'strings':
    case 'map':
      return COLLECTION;
    case 'structs':
      return ['Is Empty', 'Is Not Empty'];
    case 'struct':
      return [];
  }
}
