import { isAllowed } from '../../../live/permissions';
import { PageHead } from '../../../parts/page-head';
import { Empty } from '../../../parts/state-view';
import { tenant } from '../../../shell/router';
import { DEFAULT_NAME } from '../../../shell/tenant';
import { AddNode } from './add-node';

/** The default partition always has a server, so that there the token decides. */
export function NoNodes() {
  const isEmpty = tenant.value.partition !== DEFAULT_NAME && isAllowed('node', 'read');
  return (
    <>
      <PageHead title="Nodes" />
      {isEmpty ? (
        <Empty title="This partition has no nodes yet">
          <AddNode />
        </Empty>
      ) : (
        <Empty title="Your token cannot see any nodes">
          <p>
            The token needs <code>node:read</code>. Without a token, you see only what the anonymous token may read.
          </p>
        </Empty>
      )}
    </>
  );
}
