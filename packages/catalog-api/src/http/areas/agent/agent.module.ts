import { Module } from '@nestjs/common';
import { AgentChecksController } from './agent-checks.controller';
import { AgentHealthController } from './agent-health.controller';
import { AgentMembersController } from './agent-members.controller';
import { AgentSelfController } from './agent-self.controller';
import { AgentSelfService } from './agent-self.service';
import { AgentServicesController } from './agent-services.controller';
import { AgentTokenController } from './agent-token.controller';
import { LocalAccess } from './local-access';
import { LocalBlocking } from './local-blocking';
import { LocalServices } from './local-services';

@Module({
  controllers: [
    AgentSelfController,
    AgentMembersController,
    AgentServicesController,
    AgentChecksController,
    AgentHealthController,
    AgentTokenController,
  ],
  providers: [AgentSelfService, LocalAccess, LocalServices, LocalBlocking],
})
export class AgentModule {}
