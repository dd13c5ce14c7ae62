import type { Attachment } from '../node/component/attachment';
import type * as AttachedModule from '../node/component/attached-node';
import { LocalNode, type LocalAgent } from '../node/local-node';
import type * as OwnerModule from '../node/owner/node-owner';

/** Returns the node as this process sees it. A combined agent loads nothing that only separate programs need. */
export function nodeOf(agent: LocalAgent, attachment?: Attachment): LocalNode {
  if (attachment) {
    const { AttachedNode } = require('../node/component/attached-node') as typeof AttachedModule;
    return new AttachedNode(agent, attachment);
  }
  if (!agent.config.pieces.node.isOwner) return new LocalNode(agent);
  const { NodeOwner } = require('../node/owner/node-owner') as typeof OwnerModule;
  return new NodeOwner(agent);
}
