import type { ServerMetrics } from './metrics';
import type { RaftServerCollaborators } from './options';
import { quarantine } from './quarantine';
import type { StateAudit } from './state-audit';

export interface DivergenceParts {
  readonly collaborators: Pick<RaftServerCollaborators, 'logger' | 'onFatal'>;
  readonly metrics: ServerMetrics;
  /** This is undefined until the server has opened its own data. */
  readonly dataDir: () => string | undefined;
}

/** Reports what the audit finds. A server that differs from the majority stops, and the others continue without it. */
export function handleDivergence(audit: StateAudit, { collaborators, metrics, dataDir }: DivergenceParts): void {
  const { logger, onFatal } = collaborators;
  let isQuarantined = false;
  audit.onDivergence = (divergence) => {
    metrics.divergences.inc({ table: divergence.table });
    logger.error('state divergence detected: another server differs from this one', { ...divergence });
  };
  audit.onMinority = (minority) => {
    const directory = dataDir();
    if (isQuarantined || !directory) return;
    isQuarantined = true;
    metrics.divergences.inc({ table: minority.table });
    logger.error('state divergence detected: this server differs from the majority and is quarantined', {
      ...minority,
    });
    void quarantine(directory, minority).then(onFatal, (error: Error) => onFatal?.(error));
  };
}
