import { gossipTags, type AgentConfig } from '@tribune/config';
import { tagsProblem } from '@tribune/gossip/tags';
import { followerTags, memoryTags, waitingTags, type Member } from '@tribune/model';
import { chosenHeapBytes, ownMemoryLimits } from '@tribune/platform';
import { beginsBehindConsul, followsConsul } from '../host/consul-predecessor';
import type { AgentIdentity } from './identity';

/** Returns the tags that follow from the configuration, the memory and the `data_dir` of this process. */
export function startingTagsOf(config: AgentConfig, { nodeId, dataPath }: AgentIdentity): Member['tags'] {
  const tags = withMemory(gossipTags(config, nodeId));
  if (followsConsul(config, dataPath)) return followerTags(tags);
  return beginsBehindConsul(config, dataPath) ? waitingTags(tags) : tags;
}

/** Many segments can leave no room for the tag. */
function withMemory(tags: Member['tags']): Member['tags'] {
  if (tags.role !== 'consul' || chosenHeapBytes() === undefined) return tags;
  const all = { ...tags, ...memoryTags(ownMemoryLimits()) };
  return tagsProblem(all) === undefined ? all : tags;
}
