import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';

const timing = { kind: 'timing', alone: true } as const;

/** What each layer adds to a request, and what TCP hides from the program. */
export const inLayers: CourseLesson = {
  id: 'in-layers',
  scenario: 'message-layers',
  title: { en: 'HTTP and gRPC over TCP', zh: 'TCP 之上的 HTTP 与 gRPC' },
  steps: [
    {
      when: { note: 'tcp.open', slots: { node: 'C' } },
      view: timing,
      says: {
        en: 'HTTP runs over TCP, which first opens a connection: one round trip.',
        zh: 'HTTP 运行在 TCP 之上，TCP 建立连接先要花一个往返时间。',
      },
    },
    {
      when: { note: 'tcp.received', slots: { node: 'S' } },
      view: { kind: 'layers', id: 'C', alone: true },
      says: {
        en: 'The request is text, and each layer below puts its own header in front.',
        zh: 'HTTP 请求是一段文本，下面每一层都在它前面加上自己的首部。',
      },
    },
    {
      view: { kind: 'layers', id: 'G', alone: true },
      says: {
        en: 'A gRPC call is binary, in frames of HTTP/2, and the layers below are the same.',
        zh: 'gRPC 调用是二进制的，装在 HTTP/2 的帧里，下面各层完全相同。',
      },
    },
    {
      when: { note: 'tcp.gap', slots: { node: 'C' } },
      view: timing,
      says: {
        en: 'Segment 2 of the response is lost, and 3 has arrived: when does the program get 3?',
        zh: '响应的报文段 2 丢了，报文段 3 已经到达：应用程序何时能读到报文段 3？',
      },
      question: {
        choices: [
          { says: { en: 'At once', zh: '马上' }, facts: [{ kind: 'notes', note: 'tcp.gap-closed', to: 0 }] },
          {
            says: { en: 'Only after 2 is sent again', zh: '等 2 重传到达之后' },
            facts: [{ kind: 'notes', note: 'tcp.gap-closed', from: 1 }],
          },
          {
            says: { en: 'Never: the request fails', zh: '读不到，请求失败' },
            facts: [{ kind: 'notes', note: 'http.broken', from: 1 }],
          },
        ],
        reveal: { note: 'tcp.gap-closed' },
        explains: {
          en: 'TCP delivers bytes only in order, and resends the missing ones by itself.',
          zh: 'TCP 只按顺序交付字节，缺的部分由它自己重传。',
        },
      },
    },
    {
      when: { note: 'http.complete' },
      says: {
        en: 'HTTP and gRPC never see the loss, only a later answer.',
        zh: 'HTTP 和 gRPC 察觉不到丢包，只是响应来得晚了。',
      },
    },
    {
      says: {
        en: 'Lose another segment: which loss costs the most time?',
        zh: '换一个报文段丢掉：丢哪一个最费时间？',
      },
    },
  ],
};
