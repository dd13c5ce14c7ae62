import { reachOf, type KnownReach } from '../description/reach';
import type { Method } from '../description/operation';
import { httpApi, type OperationName } from '.';

/**
 * Who answers each operation. To load all descriptions for that takes a good part of an agent's start, so the bundle has the result in the
 * place of this module (`tooling/bundle/plugins.mjs`).
 */
export const reaches = Object.fromEntries(
  Object.entries(httpApi).map(([name, operation]) => [name, reachOf(name.split(' ')[0] as Method, operation)]),
) as Readonly<Record<OperationName, KnownReach>>;
