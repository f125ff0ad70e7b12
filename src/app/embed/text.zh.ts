export const texts = {
  'embed.open': '在 Netsplit 中打开',
  'embed.too-long': '你的改动太多，链接放不下，所以新标签页里的运行不含这些改动。',
};
