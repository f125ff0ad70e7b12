import type { FamilyNodeNames } from '../../core/model/presentation/node-names.ts';

export const nodeNames: FamilyNodeNames = {
  'broker-work-queue': { shop: '商店', broker: '消息代理' },
  'broker-partitions': { shop: '商店' },
  'broker-slow-subscriber': { camera: '摄像头', recorder: '录像机', phone: '手机' },
};
