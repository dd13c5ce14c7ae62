// What the parser of rules needs of `@tribune/platform`: the whole package is for Node. `vite.config.mjs` and `tsconfig.json` put this in its place.
export { CodedError } from '../../../../../platform/src/errors/coded-error';
export { HclError, placeOf, type Place } from '../../../../../platform/src/hcl/hcl-error';
export { hclItems, jsonItems, type HclItem, type HclNode } from '../../../../../platform/src/hcl/syntax';
