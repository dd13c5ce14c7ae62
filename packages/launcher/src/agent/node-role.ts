import type { OwningAgent } from '../channel/owning-agent';
import type * as FixedModule from '../legacy/fixed-addresses';
import type { Attachment } from '../node/component/attachment';
import type * as AttachedModule from '../node/component/attached-node';
import type * as StandaloneModule from '../legacy/standalone-node';
import { LocalNode, type LocalAgent } from '../node/local-node';
import type * as OwnerModule from '../node/owner/node-owner';
import type * as WorkerModule from '../node/worker-node';

/** Returns the node as this process sees it. A combined agent loads nothing that only separate programs need. */
export function nodeOf(agent: LocalAgent, attachment?: Attachment, parent?: OwningAgent): LocalNode {
  const { node, fixed, routes } = agent.config.pieces;
  if (parent && Object.values(routes).includes('inherited'))
    return new (require('../node/worker-node') as typeof WorkerModule).WorkerNode(agent, parent);
  if (attachment && fixed) {
    const { StandaloneNode } = require('../legacy/standalone-node') as typeof StandaloneModule;
    return new StandaloneNode(agent, attachment);
  }
  if (attachment) {
    const { AttachedNode } = require('../node/component/attached-node') as typeof AttachedModule;
    return new AttachedNode(agent, attachment);
  }
  if (!node.isOwner) return new LocalNode(agent);
  const { NodeOwner } = require('../node/owner/node-owner') as typeof OwnerModule;
  const legacy = fixed && (require('../legacy/fixed-addresses') as typeof FixedModule);
  return new NodeOwner(agent, legacy && ((kinds) => legacy.probe(agent, kinds)));
}
