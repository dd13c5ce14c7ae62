import type { PlanJson } from '@tribune/catalog-api';
import { printJson } from '../../json/exact-json';
import type { FileProblem } from './files';
import type { DirectoryContents } from './read-directory';

/** Compares the keys of a plan with their schemas, as the leader will. */
export async function schemaProblems(
  { Schemas }: PlanJson,
  contents: DirectoryContents,
): Promise<readonly FileProblem[]> {
  if (Schemas.length === 0) return [];
  const thread = (require('@tribune/launcher') as typeof import('@tribune/launcher')).schemaThread();
  // The thread alone does not keep the process running.
  const keepAlive = setInterval(() => undefined, 60_000);
  const problems: FileProblem[] = [];
  try {
    for (const { Rule, Schema, Place, Keys } of Schemas) {
      const schema = printJson(Schema);
      const ownProblem = await thread.problemOf(schema);
      if (ownProblem !== undefined) problems.push(contents.located(Place, ownProblem));
      for (const place of ownProblem === undefined ? Keys.map((at) => `Keys[${at}]`) : []) {
        const value = Buffer.from(contents.at(place)!.object['Value'] as string, 'base64');
        const problem = await thread.problemOf(schema, value);
        if (problem !== undefined)
          problems.push(contents.located(place, `the value breaks the rule ${JSON.stringify(Rule)}: ${problem}`));
      }
    }
    return problems;
  } finally {
    clearInterval(keepAlive);
    await thread.stop();
  }
}
