/** 客户端操作一页的文字。 */
export const texts = {
  'operations.title': '操作',
  'operations.reading': '正在读取客户端的操作…',
  'operations.none': '还没有客户端发出请求。',
  'operations.hint': '把指针移到一个操作上，查看它在能解释所有答复的串行顺序中排第几，或者为什么不存在这样的顺序。',
  'operations.faults': '故障',
  'operations.zoom-in': '显示更短的时间',
  'operations.zoom-out': '显示更长的时间',
  'operations.bar': '{client} 的第 {request} 个操作：{text}，{outcome}，{from} 发出，{to} 结束',
  'operations.outcome.ok': '已答复',
  'operations.outcome.fail': '没有生效',
  'operations.outcome.info': '已放弃，结果未知',
  'operations.outcome.open': '进行中',
  'operations.verdict.linearizable': '<b>{key}</b>：存在一种能解释所有答复的顺序',
  'operations.verdict.violation': '<b>{key}</b>：从 {time} 起，没有任何顺序能解释所有答复',
  'operations.verdict.unknown': '<b>{key}</b>：搜索已中止，没有结论',
  'operations.detail.placed':
    '在能解释 {key} 所有答复的一种串行顺序中，<n>{client}</n> 的 <b>{text}</b> 排第 <b>{number}</b> 位（共 {count} 个操作）。',
  'operations.detail.unseen': '<n>{client}</n> 的 <b>{text}</b> 可以不排进顺序：没有答复依赖它。',
  'operations.detail.prefix_other':
    '包含 <n>{client}</n> 的 <b>{text}</b> 的最长合法顺序有 {count} 个操作。此时 {key} 的值是 <b>{value}</b>，与 <n>{blockedClient}</n> 的 <b>{blockedText}</b> 得到的答复矛盾。',
  'operations.detail.blocked_other':
    '没有任何顺序能解释 <n>{client}</n> 的 <b>{text}</b>：在最长的合法顺序中，执行 {count} 个操作后，{key} 的值是 <b>{value}</b>，与这个答复矛盾。',
  'operations.detail.beyond_other':
    '任何顺序在轮到 <n>{client}</n> 的 <b>{text}</b> 之前就已出现矛盾：执行 {count} 个操作后，{key} 的值是 <b>{value}</b>，与 <n>{blockedClient}</n> 的 <b>{blockedText}</b> 得到的答复矛盾。',
  'operations.detail.failed': '<n>{client}</n> 的 <b>{text}</b> 没有生效，因此不参与排序。',
  'operations.detail.silent': '<n>{client}</n> 的 <b>{text}</b> 没有得到答复，无法检查。',
} as const;
