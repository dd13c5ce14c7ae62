import { Controller } from '@nestjs/common';
import type { Owned } from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import { callbackRequest, loginRequest, pageRequest, type Type } from '@tribune/http-api';
import { HttpError } from '@tribune/platform/http-error';
import { DEFAULT_TENANT, type StoredName } from '@tribune/tenancy';
import type { Call } from '../../../call';
import { json, type Reply } from '../../../reply';
import { chosenTenant, namedTenant } from '../../../request-tenant';
import { Serves } from '../../../route';
import { decodeBytes } from '../../../decode-body';
import { AclReads } from '../acl-reads';
import { LoginService } from './login.service';

@Controller()
export class LoginController {
  constructor(
    private readonly reads: AclReads,
    private readonly logins: LoginService,
    private readonly primary: PrimaryDatacenter,
  ) {}

  @Serves('POST /v1/acl/login')
  async login(call: Call): Promise<Reply> {
    const { AuthMethod, BearerToken, Meta } = await this.given(call, loginRequest);
    return json(await this.logins.login(call, AuthMethod, BearerToken, Meta));
  }

  @Serves('POST /v1/acl/logout')
  async logout(call: Call): Promise<Reply> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    if (call.caller.token === '') throw new HttpError(401, 'Supplied token does not exist');
    if (await this.logins.isElsewhere(call.caller)) return this.primary.answer(call);
    await this.logins.logout(call.caller);
    return json(true);
  }

  /** Where the browser must go for a login with OpenID Connect. */
  @Serves('POST /v1/acl/oidc/auth-url')
  async page(call: Call): Promise<Reply> {
    return json({ AuthURL: await this.logins.page(await this.given(call, pageRequest)) });
  }

  @Serves('POST /v1/acl/oidc/callback')
  async callback(call: Call): Promise<Reply> {
    return json(await this.logins.callback(call, await this.given(call, callbackRequest)));
  }

  /** Returns the request with the qualified name of its method. */
  private async given<T extends MethodRequest>(
    call: Call,
    type: Type<T>,
  ): Promise<T & { readonly AuthMethod: StoredName }> {
    this.reads.requireEnabled();
    this.primary.requireTokensHere();
    const given = decodeBytes(call, await call.body(), type, true, 'Failed to decode request body: ');
    return { ...given, AuthMethod: call.hasTenants ? methodName(call, given) : call.qualify(given.AuthMethod) };
  }
}

interface MethodRequest extends Owned {
  readonly AuthMethod: string;
}

/** A token that the request still carries, perhaps an expired one, has no say in where the method is looked up. */
function methodName(call: Call, { AuthMethod, Partition: partition, Namespace: namespace }: MethodRequest): StoredName {
  const named = [{ partition, namespace }, namedTenant(call.reach, call.headers, call.query)];
  return call.qualify(
    AuthMethod,
    chosenTenant(named, () => DEFAULT_TENANT, false),
  );
}
