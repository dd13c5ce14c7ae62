import type { AnswerTo } from '../api/request';
import { datacenter, hrefIn, tenant } from '../shell/router';
import styles from './deciding-rule.module.css';

type Rule = NonNullable<AnswerTo<'GET /v1/acl/explain'>['Rule']>;

/** The rule that allows or refuses something, with its policy. */
export const DecidingRule = ({ rule, isRefusal }: { readonly rule: Rule; readonly isRefusal: boolean }) => (
  <figure class={isRefusal ? styles.refusal : styles.rule}>
    <figcaption>Policy {isStored(rule) ? <a href={pageOf(rule)}>{rule.Policy}</a> : rule.Policy}</figcaption>
    <pre tabIndex={0}>{rule.Text}</pre>
  </figure>
);

/** The policy of an identity or a template has no page. */
const isStored = ({ Policy }: Rule): boolean => !Policy.startsWith('synthetic-policy-');

/** The defaults of a namespace are policies of another one. */
function pageOf({ PolicyID, Partition, Namespace }: Rule): string {
  const owner = { partition: Partition ?? tenant.value.partition, namespace: Namespace ?? tenant.value.namespace };
  return hrefIn(owner, datacenter.value, 'access', 'policies', PolicyID);
}
