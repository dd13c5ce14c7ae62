export { HclError, placeOf, type Place } from './hcl-error';
export { hclItems, jsonItems, type HclItem, type HclNode } from './syntax';
export { parseHcl } from './parse-hcl';
export { plainTree, type PlainObject, type PlainValue } from './plain-tree';
