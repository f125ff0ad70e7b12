/** 舞台上的视图。 */
export const texts = {
  'view.logs': '对齐的日志',
} as const;
