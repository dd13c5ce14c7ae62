import { Module } from '@nestjs/common';
import { AclReads } from './acl-reads';
import { AclWrites } from './acl-writes';
import { BootstrapController } from './bootstrap.controller';
import { BootstrapService } from './bootstrap.service';
import { DecisionController } from './decision.controller';
import { DenialsController } from './denials.controller';
import { AuthMethodController } from './login/auth-method.controller';
import { Verifiers } from './login/auth-methods';
import { BindingRuleController } from './login/binding-rule.controller';
import { LoginController } from './login/login.controller';
import { LoginService } from './login/login.service';
import { InvitationController } from './invitation.controller';
import { ModeController } from './mode.controller';
import { PolicyController } from './policy.controller';
import { ResetFile } from './reset-file';
import { RoleController } from './role.controller';
import { TemplatedPolicyController } from './templated-policy.controller';
import { TokenController } from './token.controller';
import { TokenService } from './token.service';

@Module({
  controllers: [
    AuthMethodController,
    BindingRuleController,
    BootstrapController,
    DecisionController,
    DenialsController,
    LoginController,
    InvitationController,
    ModeController,
    PolicyController,
    RoleController,
    TemplatedPolicyController,
    TokenController,
  ],
  providers: [AclReads, AclWrites, TokenService, Verifiers, LoginService, ResetFile, BootstrapService],
  exports: [AclReads],
})
export class AclModule {}
