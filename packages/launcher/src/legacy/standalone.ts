import type { AgentConfig } from '@tribune/config';
import { ATTACH_LEVEL, LEVEL } from '@tribune/model';
import { messageOf, type Logger } from '@tribune/platform';
import type { Detachment } from '@tribune/protocol';
import { releasedLevelAt } from '@tribune/protocol/node';
import type { Attachment, Standalone } from '../node/component/attachment';
import { hasFiles } from '../node/shares';
import { OwnVolume } from './volume';

/** With fixed addresses, a program whose owner cannot admit it works as it did before 0.5.0. */
export function standaloneOf(config: AgentConfig, logger: Logger): Standalone {
  const { here, fixed } = config.pieces;
  const standalone = {
    volume: OwnVolume.of(config),
    // Released layouts may start `raft-core` only once `gossip` is ready.
    isReadyFirst: fixed !== undefined && here.join() === 'gossip',
    ownerLevel: LEVEL,
    async mayRunAlone({ cause }: Detachment, attachment: Attachment): Promise<boolean> {
      if (!fixed || !needsNoOwner(config, cause, attachment)) return false;
      if (!here.includes('gossip')) return true;
      const level = cause === 'denied' ? ATTACH_LEVEL : await releasedLevelAt(attachment.settings).catch(messageOf);
      if (typeof level === 'string') logger.debug('raft-core has not told its level', { reason: level });
      else standalone.ownerLevel = level;
      return typeof level !== 'string';
    },
  };
  return standalone;
}

/** A DNS gateway may have no owner at all. It waits for one only if it would lack its token. */
function needsNoOwner(config: AgentConfig, cause: Detachment['cause'], { files, volume, state }: Attachment): boolean {
  const { pieces, accessControl, keys, isDev } = config;
  if (cause === 'standby') return false;
  if (cause !== 'lost') return files.isLoaded || !!volume || isDev || !pieces.here.some(hasFiles);
  const hasOwn = [accessControl.tokens, keys.acl.token_files].some((tokens) => tokens.dns || tokens.default);
  const expectsToken = accessControl.isEnabled && !hasOwn && pieces.token + pieces.gatewayToken !== '';
  return pieces.here.join() === 'dns-gateway' && !state.node.last && !expectsToken;
}
