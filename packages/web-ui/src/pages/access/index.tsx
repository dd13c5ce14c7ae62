import { PageHead } from '../../parts/page-head';
import { Empty } from '../../parts/state-view';
import { Loaded } from '../../parts/use-loaded';
import { settings } from '../../settings';
import { address } from '../../shell/router';
import { MethodList } from './methods/method-list';
import { PolicyList } from './policies/policy-list';
import { RoleList } from './roles/role-list';
import { TokenList } from './tokens/token-list';
import { WhyPage } from './why/why-page';

/** `/ui/<dc>/access/<section>/<id>`, and Consul's `/ui/<dc>/acls/…`. */
export function Page() {
  const [section = 'tokens', id] = address.value.path;
  if (!settings.acls) return <WithoutAcls />;
  if (section === 'why') return <WhyPage />;
  if (id) return <OneObject key={`${section} ${id}`} section={section} id={id} />;
  if (section === 'policies') return <PolicyList />;
  if (section === 'roles') return <RoleList />;
  return section === 'auth-methods' ? <MethodList /> : <TokenList />;
}

const OneObject = ({ section, id }: { readonly section: string; readonly id: string }) => (
  <Loaded load={() => import('./object-pages')}>
    {(pages) => {
      if (section === 'policies') return <pages.PolicyPage id={id} />;
      if (section === 'roles') return <pages.RolePage id={id} />;
      return section === 'auth-methods' ? <pages.MethodPage id={id} /> : <pages.TokenPage id={id} />;
    }}
  </Loaded>
);

const WithoutAcls = () => (
  <>
    <PageHead title="Access" />
    <Empty title="Access control is off">
      <p>
        Everybody who reaches this cluster may read and change everything. To enable it, set <code>acl.enabled</code> in
        the configuration of all agents.
      </p>
    </Empty>
  </>
);
