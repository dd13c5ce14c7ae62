import type { Application } from './application';
import type { Health } from './health';

/** An application that is as healthy as another, on its own node or elsewhere. */
export function aliasHealth({ world, node }: Application, target: Application): Health {
  let registeredMs = Infinity;
  return {
    status: target.model.aliasAt(node.agent, () => registeredMs),
    async register(_address, send) {
      await send({ AliasService: target.id, ...(target.node !== node && { AliasNode: target.node.name }) });
      registeredMs = world.nowMs;
    },
    become: (condition) => target.become(condition),
    close: () => undefined,
  };
}
