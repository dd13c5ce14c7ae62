import { SYSTEM, SYSTEM_NAME } from '@tribune/platform/system';
import type { DecodedAgent } from '../schema/agent-fields';
import { PIECES, REPEATED_PIECES } from '../schema/pieces';
import type { Report } from './addresses';

/** Refuses the settings that this operating system cannot serve. */
export function checkSystem({ enable_syslog, layout, pieces, addresses }: DecodedAgent, report: Report): void {
  const refuse = (key: string, what: string): void => report(key, `${what} not supported on ${SYSTEM_NAME}`);
  if (enable_syslog && !SYSTEM.hasSyslog) refuse('enable_syslog', 'syslog is');
  if (!SYSTEM.hasWorkers) {
    if (layout === 'processes') refuse('layout', 'several processes are');
    for (const name of REPEATED_PIECES)
      if (pieces[name].instances !== 1) refuse(`pieces.${name}.instances`, 'several workers are');
  }
  if (SYSTEM.hasUnixSockets) return;
  const places = [
    ...Object.entries(addresses).map(([name, text]) => [`addresses.${name}`, text] as const),
    ...PIECES.map((name) => [`pieces.${name}.address`, pieces[name].address] as const),
  ];
  for (const [key, text] of places) if (text.includes('unix:')) refuse(key, 'Unix sockets are');
}
