import type { Change } from './use-changes';
import { ValueDiff, type Content } from './value-diff';

const contentOf = (value: string | null, flags: Change['Flags']): Content =>
  value === null ? undefined : { value, flags: String(flags) };

export const ChangeDiff = ({ change: { Key, Before, BeforeFlags = 0, Value, Flags } }: { readonly change: Change }) => (
  <ValueDiff
    name={Key}
    label={`What the change of ${Key} does`}
    before={contentOf(Before, BeforeFlags)}
    after={contentOf(Value, Flags)}
  />
);
