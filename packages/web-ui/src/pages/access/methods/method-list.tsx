import { Command } from '../../../parts/command';
import { Icon } from '../../../parts/icon';
import { Cell } from '../../../parts/list';
import { Empty } from '../../../parts/state-view';
import { AccessHead, NewButton } from '../access-head';
import { pageOf } from '../kind';
import { ObjectList } from '../object-list';
import { METHOD, typeTitle, type AuthMethod } from './method';

export const MethodList = () => (
  <>
    <AccessHead section="auth-methods">
      <NewButton kind={METHOD} />
    </AccessHead>
    <ObjectList
      kind={METHOD}
      columns="minmax(200px, 1fr) 160px minmax(200px, 2fr) 140px"
      headings={['Auth method', 'Type', 'Description', ['Tokens expire after', 'end']]}
      sortValues={{ 'Auth method': ({ Name }) => Name, Type: ({ Type }) => Type }}
      textOf={({ Name, Type, DisplayName = '', Description = '' }) => `${Name} ${DisplayName} ${Type} ${Description}`}
      empty={<NoMethods />}
    >
      {(method) => <Cells method={method} />}
    </ObjectList>
  </>
);

const Cells = ({ method }: { readonly method: Omit<AuthMethod, 'Config'> }) => (
  <>
    <Cell at="lead" to={pageOf(METHOD, method.Name)}>
      <Icon name="access" />
      <b class="cut">{METHOD.nameOf(method)}</b>
    </Cell>
    <Cell at="detail">{typeTitle(method.Type)}</Cell>
    <Cell at="wide">
      <span class="cut quiet" title={method.Description}>
        {method.Description}
      </span>
    </Cell>
    <Cell at="value" align="end">
      {method.MaxTokenTTL ? shortSpan(method.MaxTokenTTL) : <span class="faint">never</span>}
    </Cell>
  </>
);

/** `12h0m0s` is `12h`. */
const shortSpan = (text: string): string => text.replace(/m0s$/, 'm').replace(/h0m$/, 'h');

const NoMethods = () => (
  <Empty title="No auth methods yet">
    <p>With an auth method, people and programs get a token from an identity that another system has proven.</p>
    <Command text="tribune acl auth-method create -name=sso -type=oidc -config=@sso.json" />
  </Empty>
);
