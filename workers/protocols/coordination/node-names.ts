import type { FamilyNodeNames } from '../../core/model/presentation/node-names.ts';

export const nodeNames: FamilyNodeNames = {
  'coordination-lock': { storage: '存储' },
  'coordination-service-gone': { app: '应用' },
};
