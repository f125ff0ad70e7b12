import type { FamilyNodeNames } from '../../core/model/presentation/node-names.ts';

export const nodeNames: FamilyNodeNames = {
  'message-end-to-end': { truck: '卡车', depot: '仓库' },
  'message-wait-or-send': { truck: '卡车', depot: '仓库' },
  'message-slow-subscriber': { shop: '商店', orders: '消息代理', stock: '库存', mail: '邮件', print: '打印' },
};
