import { callCases } from './calls';
import { connectionCases } from './connections';
import { KINDS } from './kinds';
import { DOCKER_CASES, SCRIPT_CASES, UDP_CASES } from './others';
import { redirectCases } from './redirects';
import { responseCases } from './responses';
import type { TargetCase } from './target';

export { openEngine } from './others';
export { Target, type TargetCase } from './target';

/** Every kind of check, crossed with every way in which its target can misbehave. */
export const TARGET_CASES: readonly TargetCase[] = [
  ...KINDS.flatMap((kind) => [
    ...connectionCases(kind),
    ...(kind.speaks.startsWith('http') ? [...responseCases(kind), ...redirectCases(kind)] : []),
    ...(kind.speaks === 'grpc' ? callCases(kind) : []),
  ]),
  ...UDP_CASES,
  ...SCRIPT_CASES,
  ...DOCKER_CASES,
];
