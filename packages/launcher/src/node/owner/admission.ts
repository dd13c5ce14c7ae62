import { isRepeated, type AgentConfig, type PieceName } from '@tribune/config';
import { versionRefusal } from '@tribune/model';
import type { AttachingCaller, ComponentHello, Detachment } from '@tribune/protocol';
import { isSameSecret } from '@tribune/platform';
import { canAttach, hasFiles } from '../shares';

/** This many programs can be attached to one owner. */
const PROGRAMS_MAX = 256;

/** What a caller's token and certificate allow it to attach as. */
export type Clearance = 'any' | 'dns-gateway' | 'none';

export function clearanceOf({ pieces }: AgentConfig, caller: AttachingCaller): Clearance {
  const { token, gatewayToken } = pieces;
  if (isSameSecret(caller.token, token)) return caller.mayBeServer ? 'any' : 'dns-gateway';
  return isSameSecret(caller.token, gatewayToken) ? 'dns-gateway' : 'none';
}

export const denied = (reason: string): Detachment => ({ cause: 'denied', reason });

/**
 * Returns why a program may not attach beside the `others`, or undefined if it may.
 *
 * @param reserved the kinds whose program may be about to attach again
 */
export function refusalOf(
  { kinds, version, nodeName, isReplica, isRunning, isStandby }: ComponentHello,
  clearance: Clearance,
  config: AgentConfig,
  others: readonly ComponentHello[],
  reserved: readonly string[],
): Detachment | undefined {
  const isKnown = (kind: string): boolean => canAttach(kind) && (!isReplica || isRepeated(kind as PieceName));
  if (kinds.length === 0 || !kinds.every(isKnown)) return denied('this kind of component cannot attach');
  const outdated = versionRefusal(kinds.join(), version);
  if (outdated !== undefined) return denied(outdated);
  if (clearance !== 'any' && kinds.join() !== clearance)
    return denied(`${kinds.join()} needs pieces.token and, with TLS, the certificate of a server`);
  if (nodeName !== '' && nodeName !== config.nodeName)
    return denied(`pieces.owner leads to the node ${config.nodeName}, but node_name is another one`);
  if (others.length >= PROGRAMS_MAX) return { cause: 'standby', reason: `${PROGRAMS_MAX} programs are attached` };
  const running = [...config.pieces.here, ...others.flatMap((other) => other.kinds), ...(isStandby ? reserved : [])];
  const taken = kinds.find((kind) => hasFiles(kind) && running.includes(kind));
  return taken === undefined
    ? undefined
    : { cause: isRunning ? 'superseded' : 'standby', reason: `this node already has a ${taken}` };
}
