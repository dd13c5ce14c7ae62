/** The package `conformance` compares the same cases with Consul's recorded responses. */
export { CASES, PARTS } from './cases';
export { FIXTURES } from './fixtures';
