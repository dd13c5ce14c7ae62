import { Diff } from '../../../parts/diff/diff';
import { Editor } from '../../../parts/editor/editor';
import { Field } from '../../../parts/field';
import { NamePicker } from '../../../parts/name-picker';
import { useAnswer } from '../../../live/answers';
import { Section } from '../../../parts/section';
import styles from '../access.module.css';
import type { Draft } from '../draft';
import { ObjectPage } from '../object-page';
import { isBuiltin, type Policy } from '../objects';
import { Allowed } from '../rules/allowed';
import { PolicyMenu } from './policy-menu';
import { POLICY } from './policy-kind';
import { PolicyUsers } from './policy-users';

/** Rules on the left, what they allow on the right, in step while typing. */
export const PolicyPage = ({ id }: { readonly id: string }) => (
  <ObjectPage
    kind={POLICY}
    id={id}
    actions={(policy) => <PolicyMenu policy={policy} />}
    fields={(draft) => <PolicyFields draft={draft} />}
    aside={({ value, isChanged }) => (
      <>
        <Allowed texts={[value.Rules]} isStored={!isChanged} ignoresBlocks={value.BlocksIgnored && !isChanged} />
        {value.ID !== '' && <PolicyUsers policy={value} />}
      </>
    )}
  />
);

const languageOf = (rules: string): 'json' | 'hcl' => (/^\s*\{/.test(rules) ? 'json' : 'hcl');

function PolicyFields({ draft }: { readonly draft: Draft<Policy> }) {
  const { value, base, stored, change, isOutdated } = draft;
  const isFixed = isBuiltin(value);
  return (
    <>
      <div class={styles.pair}>
        <Field label="Name" value={value.Name} onInput={(Name) => change({ Name })} isRequired />
        <Field label="Description" value={value.Description} onInput={(Description) => change({ Description })} />
      </div>
      {isOutdated && (
        <Diff before={stored.Rules} after={value.Rules} language={languageOf(value.Rules)} label="Theirs and yours" />
      )}
      <Section title="Rules" aside={isFixed && 'Built in: they cannot be changed.'}>
        <div class={styles.code}>
          <Editor
            label="Rules"
            language={languageOf(base.Rules)}
            value={value.Rules}
            onInput={(Rules) => change({ Rules })}
            isReadOnly={isFixed}
          />
        </div>
      </Section>
      {!isFixed && <Datacenters draft={draft} />}
    </>
  );
}

function Datacenters({ draft: { value, change } }: { readonly draft: Draft<Policy> }) {
  const { data = [] } = useAnswer('GET /v1/catalog/datacenters', {}, { everyMs: 60_000 }).value;
  const chosen = value.Datacenters ?? [];
  if (data.length < 2 && chosen.length === 0) return null;
  return (
    <NamePicker
      label="Datacenters"
      placeholder="Empty: all"
      names={data}
      chosen={chosen}
      onChange={(Datacenters) => change({ Datacenters })}
    />
  );
}
