import type { PlanJson } from '@tribune/catalog-api';
import { every, foregroundClock } from '@tribune/platform/clock';
import { printJson } from '../../json/exact-json';
import type { FileProblem } from './files';
import type { DirectoryContents } from './read-directory';

/** Compares the keys of a plan with their schemas, as the leader will. */
export async function schemaProblems(
  { Schemas, Changes }: PlanJson,
  contents: DirectoryContents,
): Promise<readonly FileProblem[]> {
  if (Schemas.length === 0) return [];
  const thread = (require('@tribune/launcher') as typeof import('@tribune/launcher')).schemaThread();
  // The thread alone does not keep the process running.
  const keepAlive = every(foregroundClock, 60_000, () => undefined);
  const shown = new Set<unknown>(
    Changes.filter(({ Kind, IsMasked }) => Kind === 'key' && !IsMasked).map(({ Name }) => Name),
  );
  const problems: FileProblem[] = [];
  try {
    for (const { Rule, Schema, Place, Keys } of Schemas) {
      const schema = printJson(Schema);
      const ownProblem = await thread.problemOf(schema);
      if (ownProblem !== undefined) problems.push(contents.located(Place, ownProblem));
      for (const place of ownProblem === undefined ? Keys.map((at) => `Keys[${at}]`) : []) {
        const { Key, Value } = contents.at(place)!.object;
        const problem = await thread.problemOf(schema, Buffer.from(Value as string, 'base64'));
        if (problem === undefined) continue;
        // The error of the JSON parser quotes the value, which can be secret.
        const reason = shown.has(Key) ? problem : problem.replace(/(?<=\(it is not JSON):.*/s, ')');
        problems.push(contents.located(place, `the value breaks the rule ${JSON.stringify(Rule)}: ${reason}`));
      }
    }
    return problems;
  } finally {
    keepAlive.cancel();
    await thread.stop();
  }
}
