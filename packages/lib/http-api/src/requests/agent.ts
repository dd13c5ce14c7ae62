import { record, text } from '../type';

export const checkUpdate = record('checkUpdate', { Status: text, Output: text });

export const agentToken = record('AgentToken', { Token: text }, { goName: 'api.AgentToken' });
