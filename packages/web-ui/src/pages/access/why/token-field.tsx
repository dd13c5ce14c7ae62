import { useEffect, useMemo } from 'preact/hooks';
import { allNamespaces } from '../../../live/all-services';
import { useAnswer } from '../../../live/answers';
import { compareNames } from '../../../live/name-order';
import { missing } from '../../../live/permissions';
import { Field } from '../../../parts/field';
import { tokenName, type Token } from '../objects';

export interface TokenChoice {
  /** Empty: the token of this tab. Undefined: the typed text names no token. */
  readonly accessor: string | undefined;
  readonly typed?: string;
}

interface TokenFieldProps {
  readonly choice: TokenChoice;
  readonly onChange: (choice: TokenChoice) => void;
}

/** Chooses a token by its name or its accessor ID. Others than the own token are for those who may read tokens. */
export function TokenField({ choice: { accessor, typed }, onChange }: TokenFieldProps) {
  const off = missing('acl', 'read');
  const { data } = useAnswer('GET /v1/acl/tokens', off ? undefined : allNamespaces(), { everyMs: 30_000 }).value;
  const names = useMemo(() => namesOf(data ?? []), [data]);
  // Only listed IDs are accepted, so that a secret that is pasted by mistake stays out of the address.
  const accessorOf = (text: string): string | undefined =>
    text === '' ? '' : (names.get(text) ?? data?.find(({ AccessorID }) => AccessorID === text)?.AccessorID);
  // The list can arrive after the text.
  const found = typed === undefined ? accessor : accessorOf(typed.trim());
  useEffect(() => {
    if (found !== accessor) onChange({ accessor: found, typed });
  }, [data]);
  if (off) return null;
  const isPart = (name: string): boolean => name.toLowerCase().includes(typed!.trim().toLowerCase());
  const isUnknown = data && found === undefined && ![...names.keys()].some(isPart);
  return (
    <Field
      label="Token"
      value={typed ?? [...names].find(([, id]) => id === accessor)?.[0] ?? accessor ?? ''}
      onInput={(text) => onChange({ accessor: accessorOf(text.trim()), typed: text })}
      placeholder="This tab’s token"
      suggestions={[...names.keys()]}
      problem={isUnknown ? 'No token has this name or accessor ID.' : undefined}
    />
  );
}

/** By name; those that have the same one, or none, are told apart by their ids. */
function namesOf(tokens: readonly Token[]): ReadonlyMap<string, string> {
  const counts = new Map<string, number>();
  for (const name of tokens.map(tokenName)) counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Map(
    tokens
      .toSorted((a, b) => Number(!a.Description) - Number(!b.Description) || compareNames(tokenName(a), tokenName(b)))
      .map((token) => {
        const name = tokenName(token);
        return [counts.get(name)! > 1 ? `${name} (${token.AccessorID.slice(0, 8)})` : name, token.AccessorID];
      }),
  );
}
