import type { ModuleMetadata } from '@nestjs/common';
import { TxnController } from './txn.controller';
import { TxnService } from './txn.service';

export const txnArea: ModuleMetadata = {
  controllers: [TxnController],
  providers: [TxnService],
};
