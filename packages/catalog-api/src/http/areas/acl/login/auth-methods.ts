import { Inject, Injectable } from '@nestjs/common';
import { methodOf, namesSpecialAddress, ownerOf, ruleOf, shownOwner, type AuthMethod } from '@tribune/acl';
import { authMethodRecord, authMethodSummaryRecord, bindingRuleRecord, type ValueOf } from '@tribune/http-api';
import { addressGuard, DEFAULT_ADDRESS_RULES, type AddressGuard, type Clock } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import type { EntryRow } from '@tribune/state-store';
import { isDefaultTenant } from '@tribune/tenancy';
import { CLOCK } from '../../../../wiring/tokens';
import type { Verifier } from './identity';
import { jwtVerifier } from './jwt-verifier';
import { kubernetesVerifier } from './kubernetes-verifier';
import { AWS, JWT, KUBERNETES, OIDC, readConfig } from './method-config';
import { oidcVerifier, type OidcVerifier } from './oidc-verifier';
import { withoutMapping } from './token-namespace';

const indexes = ({ createIndex, modifyIndex }: EntryRow) => ({ CreateIndex: createIndex, ModifyIndex: modifyIndex });

export const methodJson = (row: EntryRow, hasTenants: boolean): object =>
  authMethodRecord.print({ ...methodOf(row), ...shownOwner(methodOf(row)), ...indexes(row) }, hasTenants);
export const methodSummaryJson = (row: EntryRow, hasTenants: boolean): object =>
  authMethodSummaryRecord.print({ ...methodOf(row), ...shownOwner(methodOf(row)), ...indexes(row) }, hasTenants);
export const ruleJson = (row: EntryRow, hasTenants: boolean): object =>
  bindingRuleRecord.print(
    { BindVars: null, ...ruleOf(row), ...shownOwner(ruleOf(row)), ...indexes(row) } as ValueOf<
      typeof bindingRuleRecord
    >,
    hasTenants,
  );

/** Verifiers of the stored auth methods. Each is made once for each version of its method. */
@Injectable()
export class Verifiers {
  private readonly made = new WeakMap<EntryRow, Promise<Verifier>>();

  constructor(@Inject(CLOCK) private readonly clock: Clock) {}

  /** Throws if the configuration is wrong, or another system that it names does not answer. */
  async create(method: AuthMethod, hasTenants = true): Promise<Verifier> {
    const { Type, Config } = method;
    const guard = guardOf(method);
    const nowMs = (): number => this.clock.wallMs();
    const given = Config ?? {};
    if (Type === 'jwt') return jwtVerifier(readConfig(given, JWT), nowMs, guard);
    if (Type === 'oidc') return oidcVerifier(readConfig(given, OIDC), nowMs, guard);
    if (Type === 'aws-iam') return aws().awsVerifier(readConfig(given, AWS), this.clock, guard);
    return kubernetesVerifier(readConfig(hasTenants ? withoutMapping(given) : given, KUBERNETES), guard);
  }

  of(row: EntryRow): Promise<Verifier> {
    const known = this.made.get(row);
    if (known) return known;
    const method = methodOf(row);
    const made = this.create(method).catch((error: Error) => {
      // The other system may answer the next time.
      this.made.delete(row);
      throw serverError(`auth method validator for "${method.Name}" could not be initialized: ${error.message}`);
    });
    this.made.set(row, made);
    return made;
  }
}

/** Only the cluster's administrators can write a method of the default tenant, or one that names a special address. */
function guardOf(method: AuthMethod): AddressGuard | undefined {
  const isTrusted = isDefaultTenant(ownerOf(method)) || namesSpecialAddress(method);
  return isTrusted ? undefined : addressGuard(DEFAULT_ADDRESS_RULES);
}

/** Loaded with the first such method. */
const aws = () => require('./aws-verifier') as typeof import('./aws-verifier');

export const isOidc = (verifier: Verifier): verifier is OidcVerifier => 'pageFor' in verifier;
