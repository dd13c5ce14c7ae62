import { Module } from '@nestjs/common';
import { TxnController } from './txn.controller';
import { TxnService } from './txn.service';

@Module({ controllers: [TxnController], providers: [TxnService] })
export class TxnModule {}
