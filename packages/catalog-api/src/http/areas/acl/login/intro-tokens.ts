import { parseInterpolation } from '@tribune/formats/interpolation';
import type { JsonValue } from '@tribune/model';
import { compileFilter } from '../../../../core/queries/filter/filter';
import { jwtVerifier } from './jwt-verifier';
import { JWT, readConfig } from './method-config';

export interface IntroTokenSettings {
  /** Settings of an auth method of type `jwt`, with underscores. */
  readonly method: Readonly<Record<string, JsonValue>>;
  /** Each must be true of the token's claims; `${node}` and `${partition}` stand for those of the agent. */
  readonly claimAssertions: readonly string[];
}

/** Throws unless the token is valid for this agent. */
export type CheckIntroToken = (token: string, node: string, partition?: string) => Promise<void>;

/** What could end a text in an assertion. */
const UNSAFE = /[`'"\s]/;

/** The tokens with which new agents get their configuration (`auto_config`). Throws if the settings are wrong. */
export async function introTokens(
  { method, claimAssertions }: IntroTokenSettings,
  nowMs: () => number,
): Promise<CheckIntroToken> {
  const given = Object.entries(method).map(([name, value]) => [name.replaceAll('_', ''), value] as const);
  const verifier = await jwtVerifier(readConfig(Object.fromEntries(given), JWT), nowMs);
  const assertions = claimAssertions.map((text) => ({ text, part: parseInterpolation(text) }));
  const filled = (part: ReturnType<typeof parseInterpolation>, node: string, partition = 'default'): string =>
    part({ variables: new Map(Object.entries({ node, segment: '', partition })), match: () => '' });
  // Mistakes are found when the agent starts.
  for (const { part } of assertions) compileFilter(filled(part, 'node'), verifier.fields);
  return async (token, node, partition = 'default') => {
    const { selectable } = await verifier.verify(token).catch((error: Error) => {
      throw new Error(`Permission denied: Failed JWT authorization: ${error.message}`, { cause: error });
    });
    if (node === '' || UNSAFE.test(node)) throw new Error(`Invalid request field. node = \`${node}\``);
    if (UNSAFE.test(partition)) throw new Error(`Invalid request field. partition = \`${partition}\``);
    for (const { part } of assertions)
      if (!compileFilter(filled(part, node, partition), verifier.fields)(selectable))
        throw new Error('Permission denied: Failed JWT claim assertion');
  };
}
