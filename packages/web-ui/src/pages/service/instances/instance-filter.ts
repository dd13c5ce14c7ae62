import { withoutPort } from '../../../live/address-text';
import type { HealthState } from '../../../parts/health';
import { addressOf, checksText, stateOf, worstFirst, type Instance } from '../instance';

export interface InstanceFilter {
  /** Words that all must fit: a part of the id, node, address, a tag, or of what the checks say. `tag:` and `node:` name the field. */
  readonly text: string;
  readonly state: HealthState | '';
}

/** The instances that fit, the worst first. */
export function selectInstances(instances: readonly Instance[], { text, state }: InstanceFilter): readonly Instance[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const fitting = instances.filter(
    (one) => (state === '' || stateOf(one) === state) && words.every((word) => matches(one, word)),
  );
  return worstFirst(fitting);
}

function matches(instance: Instance, word: string): boolean {
  const { Node, Service } = instance;
  const [, field, value = ''] = /^(tag|node):(.*)$/.exec(word) ?? [];
  if (field)
    return (field === 'tag' ? (Service.Tags ?? []) : [Node.Node]).some((one) => one.toLowerCase().includes(value));
  const address = addressOf(instance);
  const texts = [Service.ID, Node.Node, address, ...(Service.Tags ?? []), checksText(instance)];
  return texts.some((text) => text.toLowerCase().includes(word)) || withoutPort(address) === word;
}
