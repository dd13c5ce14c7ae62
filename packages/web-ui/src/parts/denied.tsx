import { missingPermission, type Permission, type Problem } from '../api/problem';
import { token, type Token } from '../api/token';
import { useAnswer } from '../live/answers';
import { signInHref } from '../shell/router';
import { Command } from './command';
import styles from './denied.module.css';
import { DecidingRule } from './deciding-rule';
import { Facts } from './facts';

/** Which rule refuses something, and what would allow it. Does not tell whether the thing exists. */
export function Denied({ problem }: { readonly problem: Problem }) {
  const permission = missingPermission(problem.message);
  const question = permission && {
    resource: permission.resource,
    permission: permission.access,
    name: permission.name,
  };
  const { data } = useAnswer('GET /v1/acl/explain', question).value;
  return (
    <section class={styles.denied}>
      <h2>
        {permission
          ? `Your token may not ${permission.access} ${subjectOf(permission)}`
          : 'Your token may not see this'}
      </h2>
      <p>{data?.Decision ?? problem.message}</p>
      {data?.Rule && <DecidingRule rule={data.Rule} isRefusal />}
      <Facts
        facts={[
          [
            'Request',
            <code>
              {permission ? `${permission.resource}:${permission.access} ${permission.name}` : problem.request}
            </code>,
          ],
          ['Token', tokenText(token.value)],
        ]}
      />
      {permission && (
        <>
          <h3>To get access</h3>
          <p>Send this rule to somebody who may write policies:</p>
          <Command text={ruleFor(permission)} />
        </>
      )}
      <a href={signInHref()}>Use another token</a>
    </section>
  );
}

const tokenText = (used: Token | undefined): string =>
  used ? [used.name, used.accessor.slice(0, 8)].filter(Boolean).join(', ') : 'none: you are anonymous';

const subjectOf = ({ resource, name }: Permission): string => (name === '' ? `this (${resource})` : name);

/** Rules of the whole cluster have no name. */
const ruleFor = ({ resource, access, name }: Permission): string =>
  ['acl', 'keyring', 'mesh', 'operator', 'peering'].includes(resource)
    ? `${resource} = "${access}"`
    : `${resource}${name.endsWith('/') || name === '' ? '_prefix' : ''} ${JSON.stringify(name)} { policy = "${access}" }`;
