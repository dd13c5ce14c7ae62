import { binaryOf, ROOT } from '@tribune/testkit';

/** `TRIBUNE_PREVIOUS`: a checkout of the previous release, for `test/upgrade`. */
export const PREVIOUS = binaryOf(process.env.TRIBUNE_PREVIOUS ?? ROOT);
