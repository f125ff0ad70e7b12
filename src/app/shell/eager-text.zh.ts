export const texts = {
  'app.run': '运行 {run}',
  'app.file-missing':
    '这个浏览器里没有该地址对应的文件：它可能已被删除、是在别的浏览器里打开的，或者当时没能存下。请重新打开文件。',
  'app.all-scenarios': '全部场景',
  'app.opening': '正在打开…',
  'app.task.run': '正在计算',
  'app.task.at': '{task}，已到第 {step} 步',
  'app.task.stop': '停止',
  'app.task.stopping': '正在停止',
  'app.again': '再试一次',
  'app.no-worker': '模拟器没有启动：{reason}。',
  'app.failed': '页面出错，无法继续：{reason}。',
  'app.failed.reload': '重新加载',
  'open.file': '打开文件',
  'open.pasted': '粘贴的文字',
} as const;
