import { token as current } from '../../../api/token';
import { FilterBar } from '../../../parts/filter-bar';
import { FilterMenu } from '../../../parts/filter-menu';
import { Icon } from '../../../parts/icon';
import { Cell } from '../../../parts/list';
import { Tag, Tags } from '../../../parts/tag';
import { Since } from '../../../parts/time';
import { AccessHead, NewButton } from '../access-head';
import { pageOf } from '../kind';
import { ObjectList } from '../object-list';
import { privilegeNames, tokenName, type Token } from '../objects';
import { address, go, withQuery } from '../../../shell/router';
import { LastUse } from './last-use';
import { TOKEN, UNUSED } from './token-kind';
import { Until } from './until';

export const TokenList = () => (
  <>
    <AccessHead section="tokens">
      <NewButton kind={TOKEN} />
    </AccessHead>
    <ObjectList
      kind={TOKEN}
      columns="minmax(120px, 1.4fr) minmax(64px, 1.5fr) minmax(40px, 0.6fr) 80px 104px 64px"
      headings={['Token', 'Policies and roles', 'Auth method', 'Expires', 'Last use', ['Created', 'end']]}
      textOf={textOf}
      sortValues={SORT_VALUES}
      menus={<UnusedMenu />}
      empty={<NoTokens />}
    >
      {(token) => <Cells token={token} />}
    </ObjectList>
  </>
);

/** Tokens that can go. */
const UnusedMenu = () => (
  <FilterMenu
    title="Unused for"
    values={['30d', '90d', '365d']}
    titleOf={(span) => `Unused for ${span.slice(0, -1)} days`}
    value={address.value.query.get(UNUSED) ?? ''}
    onChange={(span) => go(withQuery({ [UNUSED]: span }), 'replace')}
  />
);

const NoTokens = () =>
  address.value.query.get(UNUSED) ? (
    <>
      <FilterBar>
        <UnusedMenu />
      </FilterBar>
      <p class="quiet">No token has been unused for that long.</p>
    </>
  ) : (
    <p class="quiet">There are no tokens.</p>
  );

const SORT_VALUES = {
  Token: tokenName,
  'Auth method': ({ AuthMethod }: Token) => AuthMethod,
  Expires: ({ ExpirationTime }: Token) => ExpirationTime,
  'Last use': ({ LastUse: use, UnusedSince }: Token) => -Date.parse(use?.Time ?? UnusedSince ?? ''),
  // The newest first: by age.
  Created: ({ CreateTime }: Token) => -Date.parse(CreateTime),
};

const textOf = (token: Token): string =>
  [tokenName(token), token.AccessorID, token.AuthMethod ?? '', ...privilegeNames(token)].join(' ');

const Cells = ({ token }: { readonly token: Token }) => (
  <>
    <Cell at="lead" to={pageOf(TOKEN, token.AccessorID)}>
      <Icon name="access" />
      <b class="cut" title={token.AccessorID}>
        {tokenName(token)}
      </b>
      {token.AccessorID === current.value?.accessor && <Tag>this tab</Tag>}
    </Cell>
    <Cell at="detail">
      <Tags names={privilegeNames(token)} />
    </Cell>
    <Cell at="wide">
      <span class="cut quiet">{token.AuthMethod}</span>
    </Cell>
    <Cell at={token.ExpirationTime ? 'value' : 'wide'}>
      <Until at={token.ExpirationTime} />
    </Cell>
    <Cell at="wide">
      <LastUse token={token} />
    </Cell>
    <Cell at="wide" align="end">
      <span class="faint">
        <Since at={token.CreateTime} />
      </span>
    </Cell>
  </>
);
