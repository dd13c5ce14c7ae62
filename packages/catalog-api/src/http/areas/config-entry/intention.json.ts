import { shownIntention, type Intention } from '@tribune/config-entry';
import { intentionRecord } from '@tribune/http-api';
import { RowMemo } from '../../answers/row-memo';

export const intentionJson = (intention: Intention, hasTenants: boolean): object =>
  intentionRecord.print(shownIntention(intention, hasTenants), hasTenants);

/** Encodes lists of intentions. */
export const intentionRows = new RowMemo<Intention>(intentionJson, (intention) => [intention]);
